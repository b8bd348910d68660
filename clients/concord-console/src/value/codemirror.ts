import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { json } from "@codemirror/lang-json";
import { yaml } from "@codemirror/lang-yaml";
import { bracketMatching, HighlightStyle, StreamLanguage, syntaxHighlighting } from "@codemirror/language";
import { properties } from "@codemirror/legacy-modes/mode/properties";
import { presentableDiff, unifiedMergeView } from "@codemirror/merge";
import { search, searchKeymap } from "@codemirror/search";
import { ChangeSet, Compartment, EditorState, type Extension, Text } from "@codemirror/state";
import { EditorView, highlightSpecialChars, highlightTrailingWhitespace, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { type Language, lineEndOf } from "./content";
import { mixedLineEnds } from "./mixedLineEnds";

export { merge } from "./merge";
export { findMistake } from "./mistakes";

const DIFF_TIMEOUT_MILLIS = 300;

const languages: Record<Language, Extension> = {
    text: [],
    json: json(),
    yaml: yaml(),
    properties: StreamLanguage.define(properties),
};

const colors = HighlightStyle.define([
    { tag: [tags.propertyName, tags.definition(tags.variableName), tags.heading], color: "var(--accent)" },
    { tag: tags.string, color: "var(--ok)" },
    { tag: [tags.number, tags.bool, tags.null, tags.keyword, tags.labelName, tags.typeName], color: "var(--warn)" },
    { tag: [tags.comment, tags.meta], color: "var(--muted)" },
]);

const tint = (color: string) => `color-mix(in srgb, var(--${color}) 22%, transparent) !important`;

const theme = EditorView.theme({
    "&": { maxHeight: "var(--editor-height-max)" },
    "&.cm-focused": { outline: "2px solid var(--accent)", outlineOffset: "-2px" },
    ".cm-scroller": { fontFamily: "var(--mono)", fontSize: "12.5px", lineHeight: "1.6" },
    ".cm-content": { minHeight: "var(--editor-height-min)", padding: "6px 0", caretColor: "var(--text) !important" },
    ".cm-gutters": { background: "var(--sunken)", color: "var(--muted)", borderColor: "var(--line)" },
    ".cm-lineNumbers .cm-gutterElement": { minWidth: "34px", padding: "0 8px" },
    ".cm-specialChar": { color: "var(--bad)" },
    ".cm-trailingSpace": { background: tint("warn") },
    ".cm-panels": { background: "var(--sunken)", color: "var(--text)", borderColor: "var(--line)" },
    ".cm-textfield, .cm-button": {
        background: "var(--surface)",
        color: "var(--text)",
        borderColor: "var(--control-line)",
    },
    ".cm-searchMatch": { background: tint("accent") },
    ".cm-changedLine": { background: "var(--ok-soft) !important" },
    ".cm-deletedChunk": { background: "var(--bad-soft) !important" },
    ".cm-changedText": { background: tint("ok") },
    ".cm-deletedText": { background: tint("bad") },
    ".cm-changedText, .cm-changedText *, .cm-deletedText, .cm-deletedText *": { color: "var(--text)" },
    ".cm-collapsedLines::before, .cm-collapsedLines::after": { display: "none" },
    ".cm-collapsedLines": { background: "var(--hover) !important", color: "var(--muted) !important" },
});

const signs = EditorView.theme({
    ".cm-line, .cm-deletedLine": { position: "relative", paddingLeft: "22px" },
    ".cm-deletedChunk": { paddingLeft: "0" },
    ".cm-changedLine::before, .cm-deletedLine::before": { position: "absolute", left: "7px" },
    ".cm-changedLine::before": { content: '"+"' },
    ".cm-deletedLine::before": { content: '"−"' },
});

function common(label: string, lineEnd: string): Extension {
    return [
        // With a fixed separator, every other line end stays in the text as it is.
        EditorState.lineSeparator.of(lineEnd),
        EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
        EditorView.lineWrapping,
        lineNumbers(),
        // The browser's search finds only the lines that are drawn.
        search({ top: true }),
        keymap.of(searchKeymap),
        highlightSpecialChars({ addSpecialChars: /\u00a0/ }),
        syntaxHighlighting(colors),
        theme,
    ];
}

/** In a shadow root, CodeMirror needs no `style` element, which the content security policy forbids. */
function mount(host: HTMLElement, state: EditorState): EditorView {
    const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
    return new EditorView({ state, root, parent: root });
}

/** Shows another text, and keeps the cursor and the scroll position at the same words. */
function replaceState(view: EditorView, state: EditorState) {
    const { doc, selection } = view.state;
    const differences = presentableDiff(doc.toString(), state.doc.toString(), { timeout: DIFF_TIMEOUT_MILLIS });
    const changes = ChangeSet.of(
        differences.map(({ fromA, toA, fromB, toB }) => ({
            from: fromA,
            to: toA,
            insert: state.doc.slice(fromB, toB),
        })),
        doc.length,
    );
    const effects = view.scrollSnapshot().map(changes);
    // A cursor at the start of a line stays in that line if lines are added above it.
    const side = doc.lineAt(selection.main.head).from === selection.main.head ? 1 : -1;
    view.setState(state);
    view.dispatch({ selection: selection.map(changes, side), effects });
}

export interface EditorSettings {
    text: string;
    label: string;
    language: Language;
    readOnly: boolean;
    onInput: (text: string) => void;
}

/** Creates an editor. `update` applies changed settings; a text that the user has not typed starts it anew. */
export function createEditor(host: HTMLElement, initial: EditorSettings) {
    let settings = initial;
    let shown = initial.text;
    const changeable = new Compartment();
    const mode = () => [languages[settings.language], EditorState.readOnly.of(settings.readOnly)];
    const createState = () =>
        EditorState.create({
            doc: shown,
            extensions: [
                common(settings.label, lineEndOf(shown)),
                changeable.of(mode()),
                history(),
                // The bar of a draft covers the lower edge of the window.
                EditorView.scrollMargins.of(() => ({ bottom: 56 })),
                lineEndOf(shown) === "\n" ? mixedLineEnds : [],
                bracketMatching(),
                highlightTrailingWhitespace(),
                keymap.of([...defaultKeymap, ...historyKeymap]),
                EditorView.clipboardInputFilter.of((pasted, state) => pasted.replace(/\r?\n/g, state.lineBreak)),
                EditorView.updateListener.of(({ docChanged, state }) => {
                    if (docChanged) settings.onInput((shown = state.sliceDoc()));
                }),
            ],
        });
    const view = mount(host, createState());
    return {
        update(changed: EditorSettings) {
            const before = settings;
            settings = changed;
            if (changed.text !== before.text && changed.text !== shown) {
                shown = changed.text;
                replaceState(view, createState());
            } else if (changed.language !== before.language || changed.readOnly !== before.readOnly) {
                view.dispatch({ effects: changeable.reconfigure(mode()) });
            }
        },
        destroy: () => view.destroy(),
    };
}

/** Shows the changed lines. Without a text before, it shows the new text alone. */
export function createDiff(
    host: HTMLElement,
    before: string | undefined,
    after: string,
    language: Language,
    label: string,
): EditorView {
    const lineEnd = lineEndOf(before ?? "", after);
    const changes =
        before === undefined
            ? []
            : [
                  signs,
                  unifiedMergeView({
                      original: Text.of(before.split(lineEnd)),
                      mergeControls: false,
                      collapseUnchanged: { margin: 3 },
                      diffConfig: { timeout: DIFF_TIMEOUT_MILLIS },
                  }),
              ];
    const extensions = [common(label, lineEnd), languages[language], EditorState.readOnly.of(true), changes];
    return mount(host, EditorState.create({ doc: after, extensions }));
}
