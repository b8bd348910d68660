import { useQuery } from "@tanstack/preact-query";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { once } from "../api/live";
import { Loaded } from "../ui/Loaded";
import { Notice } from "../ui/Notice";
import type * as CodeMirror from "./codemirror";
import type { Language } from "./content";
import "./value.css";

/** Loads CodeMirror at its first use. It is larger than the rest of the console. */
function useCodeMirror() {
    return useQuery({
        queryKey: ["codemirror"],
        queryFn: () =>
            import("./codemirror").catch(() => {
                throw new Error("The editor cannot be loaded: the node is lost or was upgraded. Reload the page.");
            }),
        ...once,
        gcTime: Infinity,
        structuralSharing: false,
    });
}

/** Edits raw text. It changes no character that the user does not change. */
export function Editor(settings: CodeMirror.EditorSettings) {
    const library = useCodeMirror();
    const host = useRef<HTMLDivElement>(null);
    const editor = useRef<ReturnType<typeof CodeMirror.createEditor>>(undefined);
    useLayoutEffect(() => {
        if (host.current) editor.current ??= library.data?.createEditor(host.current, settings);
        editor.current?.update(settings);
    });
    useEffect(() => () => editor.current?.destroy(), []);
    return <Loaded query={library}>{() => <div class="editor" ref={host} />}</Loaded>;
}

interface DiffProps {
    before?: string;
    after: string;
    language: Language;
    label: string;
}

export function TextDiff({ before, after, language, label }: DiffProps) {
    const library = useCodeMirror();
    const host = useRef<HTMLDivElement>(null);
    useLayoutEffect(() => {
        const view = host.current && library.data?.createDiff(host.current, before, after, language, label);
        return () => view?.destroy();
    }, [library.data, before, after, language, label]);
    return <Loaded query={library}>{() => <div class="diff" ref={host} />}</Loaded>;
}

/** Warns of invalid JSON or YAML. The text can be saved all the same: it may be a template. */
export function SyntaxWarning({ text, language }: { text: string; language: Language }) {
    const { data } = useCodeMirror();
    const mistake = useMemo(() => data?.findMistake(text, language), [data, text, language]);
    return mistake ? (
        <Notice kind="warn">
            This is not valid {language.toUpperCase()}: {mistake}
        </Notice>
    ) : null;
}
