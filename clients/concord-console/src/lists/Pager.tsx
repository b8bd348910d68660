import type { ComponentChildren } from "preact";
import { useRoute } from "../ui/route";

interface Props {
    /** Where the next page begins. The last page has none. */
    next?: string;
    addressOf: (from?: string) => string;
    /** Describes the list. */
    children?: ComponentChildren;
}

/** The footer of a list that shows one page at a time. The parameter `from` of the address names the page. */
export function Pager({ next, addressOf, children }: Props) {
    const from = useRoute().get("from");
    if (!from && !next && !children) return null;
    return (
        <footer>
            <span class="muted grow">{children}</span>
            {from && (
                <a class="button" href={addressOf()}>
                    First page
                </a>
            )}
            {next && (
                <a class="button" href={addressOf(next)} onClick={() => scrollTo(0, 0)}>
                    Next page
                </a>
            )}
        </footer>
    );
}
