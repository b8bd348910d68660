import { DEFAULT_NAMESPACE } from "../api/entries";
import { Forbidden } from "../entries/EntriesView";
import { ALL_KEYS } from "../namespaces/namespaces";
import { usePermissions } from "../session/permissions";
import { useRoute } from "../ui/route";
import { CacheList } from "./CacheList";
import { CachePage } from "./CachePage";
import "./caches.css";

/** All caches, or one. */
export function CachesView() {
    const user = usePermissions();
    const namespace = useRoute().get("namespace") || DEFAULT_NAMESPACE;
    if (namespace === DEFAULT_NAMESPACE || namespace === "*") return <CacheList />;
    if (!user.may("read", namespace, ALL_KEYS)) return <Forbidden place={{ namespace, ...ALL_KEYS }} />;
    return <CachePage key={namespace} namespace={namespace} />;
}
