import { visible } from "../ui/format";
import "./lists.css";

/** The title of one item, with the way back to its list. */
export function ItemTitle({ list, address, name }: { list: string; address: string; name: string }) {
    return (
        <div class="item-title grow">
            <a href={address}>{list}</a>
            <h2 class="mono">{visible(name)}</h2>
        </div>
    );
}
