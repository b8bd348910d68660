import { Tabs } from "../lists/Tabs";
import { usePermissions } from "../session/permissions";
import { Empty } from "../ui/Notice";
import { useRoute } from "../ui/route";
import { Explain } from "./Explain";
import { OwnAccess } from "./OwnAccess";
import { Revocations } from "./Revocations";
import { Rules } from "./Rules";
import { Tokens } from "./Tokens";
import "./access.css";

const forAdministrators = [
    { id: "rules", title: "Rules", Panel: Rules },
    { id: "tokens", title: "Tokens", Panel: Tokens },
    { id: "revocations", title: "Revocations", Panel: Revocations },
];

const forAll = [
    { id: "self", title: "Your access", Panel: OwnAccess },
    { id: "explain", title: "Explain", Panel: Explain },
];

export function AccessView() {
    const tabs = usePermissions().isAdmin ? [...forAdministrators, ...forAll] : forAll;
    const wanted = useRoute().get("tab");
    const tab = tabs.find(({ id }) => id === (wanted ?? id));
    return (
        <>
            <h1>Access</h1>
            <Tabs view="access" tabs={tabs} current={tab?.id} />
            {tab ? <tab.Panel /> : <Empty title="This page does not exist, or needs an administrator" />}
        </>
    );
}
