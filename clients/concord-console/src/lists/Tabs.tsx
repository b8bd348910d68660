import { href } from "../ui/route";
import "./lists.css";

interface Props {
    view: string;
    tabs: { id: string; title: string }[];
    current?: string;
    /** The other parameters of the address. */
    place?: Record<string, string>;
}

/** Links to the parts of a view. The parameter `tab` of the address names the current one. */
export function Tabs({ view, tabs, current, place }: Props) {
    return (
        <nav class="tabs" aria-label="Parts of the view">
            {tabs.map(({ id, title }) => (
                <a key={id} href={href(view, { ...place, tab: id })} aria-current={id === current ? "page" : undefined}>
                    {title}
                </a>
            ))}
        </nav>
    );
}
