import type { ComponentChildren } from "preact";

/** A title, and classes for its cell: `number` aligns right, `optional` hides it on a narrow screen, `hidden` hides the title. */
export type Column = string | [title: string, classes: string];

/** A table that scrolls sideways on a narrow screen. The children are its rows. */
export function Table({ label, columns, children }: { label: string; columns: Column[]; children: ComponentChildren }) {
    return (
        <div class="scrolls" tabIndex={0} role="group" aria-label={label}>
            <table aria-label={label}>
                <thead>
                    <tr>
                        {columns.map((column) => {
                            const [title, classes] = typeof column === "string" ? [column] : column;
                            return (
                                <th key={title} class={classes === "hidden" ? undefined : classes}>
                                    {classes === "hidden" ? <span class="hidden">{title}</span> : title}
                                </th>
                            );
                        })}
                    </tr>
                </thead>
                <tbody>{children}</tbody>
            </table>
        </div>
    );
}
