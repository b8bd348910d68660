import { DEFAULT_NAMESPACE } from "../api/entries";
import { Forbidden } from "../entries/EntriesView";
import { Tabs } from "../lists/Tabs";
import { usePermissions } from "../session/permissions";
import { Empty } from "../ui/Notice";
import { useRoute } from "../ui/route";
import { tabsFor } from "./kinds";
import { LeaseList } from "./LeaseList";
import { LeasePanel } from "./LeasePanel";
import { encodeName } from "./names";
import { QueueList } from "./QueueList";
import { QueuePanel } from "./QueuePanel";
import { ServiceList } from "./ServiceList";
import { ServicePanel } from "./ServicePanel";

/** Locks, semaphores, elections, leases and services: a list, or the item that the address names. */
export function CoordinationView() {
    const user = usePermissions();
    const route = useRoute();
    const tabs = tabsFor(user);
    const tab = tabs.find(({ id }) => id === (route.get("tab") ?? id))?.id;
    const name = route.get("name");

    function panel() {
        if (!tab) return <Empty title="This list does not exist, or you may not read it" />;
        if (tab === "leases") return name ? <LeasePanel key={name} id={name} /> : <LeaseList />;
        if (!name) return tab === "services" ? <ServiceList /> : <QueueList key={tab} kind={tab} />;
        const folder = { namespace: DEFAULT_NAMESPACE, prefix: `${tab}/${encodeName(name)}/` };
        if (!user.may("read", folder.namespace, folder)) return <Forbidden place={folder} />;
        return tab === "services" ? (
            <ServicePanel key={name} name={name} prefix={folder.prefix} />
        ) : (
            <QueuePanel key={folder.prefix} kind={tab} name={name} />
        );
    }

    return (
        <>
            <h1>Coordination</h1>
            <Tabs view="coordination" tabs={tabs} current={tab} />
            {panel()}
        </>
    );
}
