import { count } from "../ui/format";
import { Empty } from "../ui/Notice";
import { NameList } from "./NameList";

export function ServiceList() {
    return (
        <NameList
            kind="services"
            title="Services"
            pageLength={50}
            columns={[["Instances", "number"]]}
            cells={(_, instances) => <td class="number">{count(instances)}</td>}
            empty={
                <Empty title="No service is registered">
                    To see one here, run <code>bin/concord service register cart --address 10.0.0.7 --port 8080</code>
                </Empty>
            }
        />
    );
}
