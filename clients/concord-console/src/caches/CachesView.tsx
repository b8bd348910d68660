import { DEFAULT_NAMESPACE } from "../api/entries";
import { Forbidden } from "../entries/EntriesView";
import { usePermissions } from "../session/permissions";
import { useRoute } from "../ui/route";
import { CacheList } from "./CacheList";
import { CachePanel } from "./CachePanel";
import { ALL_KEYS } from "./namespaces";

/** The namespaces, or the keys of one. The default namespace is no cache: clearing it would delete locks, flags and services. */
export function CachesView() {
    const user = usePermissions();
    const namespace = useRoute().get("namespace") || DEFAULT_NAMESPACE;

    function panel() {
        if (namespace === DEFAULT_NAMESPACE || namespace === "*") return <CacheList />;
        if (!user.may("read", namespace, ALL_KEYS)) return <Forbidden place={{ namespace, ...ALL_KEYS }} />;
        return <CachePanel key={namespace} namespace={namespace} />;
    }

    return (
        <>
            <h1>Caches</h1>
            {panel()}
        </>
    );
}
