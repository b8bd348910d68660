import { FolderTree, History, type LucideIcon } from "lucide-preact";
import type { ComponentType } from "preact";
import { EntriesView } from "../entries/EntriesView";
import { HistoryView } from "../history/HistoryView";
import type { Permissions } from "../session/permissions";

export interface View {
    /** The name in the address. */
    id: string;
    title: string;
    Icon: LucideIcon;
    Page: ComponentType;
    isOffered: (user: Permissions) => boolean;
}

const readsAnything = (user: Permissions) => user.namespaces().length > 0;

/** All views. A user starts at the first one that is offered. */
export const views: View[] = [
    { id: "entries", title: "Entries", Icon: FolderTree, Page: EntriesView, isOffered: readsAnything },
    { id: "history", title: "History", Icon: History, Page: HistoryView, isOffered: readsAnything },
];
