import { useState } from "preact/hooks";
import { DEFAULT_NAMESPACE } from "../api/entries";
import { Forbidden } from "../entries/EntriesView";
import { usePermissions } from "../session/permissions";
import { useRoute } from "../ui/route";
import { NamespaceList } from "./NamespaceList";
import { NamespacePanel } from "./NamespacePanel";
import { LimitsDialog } from "./LimitsDialog";
import { ALL_KEYS, readableNamespaces } from "./namespaces";

/** The namespaces, or the keys of one. The default namespace is left out: clearing it would delete locks, flags and services. */
export function NamespacesView() {
    const user = usePermissions();
    const namespace = useRoute().get("namespace") || DEFAULT_NAMESPACE;

    const [creating, setCreating] = useState(false);
    const creates = readableNamespaces(user).some((name) => user.may("write", name, ALL_KEYS));

    function panel() {
        if (namespace === DEFAULT_NAMESPACE || namespace === "*") return <NamespaceList />;
        if (!user.may("read", namespace, ALL_KEYS)) return <Forbidden place={{ namespace, ...ALL_KEYS }} />;
        return <NamespacePanel key={namespace} namespace={namespace} />;
    }

    return (
        <>
            <div class="row">
                <h1 class="grow">Namespaces</h1>
                {creates && <button onClick={() => setCreating(true)}>New namespace</button>}
            </div>
            {creating && <LimitsDialog onClose={() => setCreating(false)} />}
            {panel()}
        </>
    );
}
