import { count, duration } from "../ui/format";
import { GAP_MILLIS, type Observed, type Sample } from "./checkup";
import type { Traffic } from "./traffic";

const SPAN_MILLIS_MIN = 30_000;

interface Line {
    /** Also its class. */
    id: keyof Traffic;
    title: string;
}

interface Props {
    title: string;
    unit: string;
    lines: Line[];
    observed: Observed;
}

/** Returns a number with about three digits: "0.25", "12", "1,480". */
export function rounded(value: number): string {
    return count(Number(value.toFixed(value < 1 ? 2 : value < 10 ? 1 : 0)));
}

/** Lines over the last minutes. The legend has the newest values, and the label of the picture has the highest. */
export function Chart({ title, unit, lines, observed: { at, samples } }: Props) {
    const span = Math.max(SPAN_MILLIS_MIN, at - (samples[0]?.at ?? at));
    const peak = ({ id }: Line) => Math.max(0, ...samples.map((sample) => sample[id] ?? 0));
    const shown = lines.filter((line) => peak(line) > 0);
    const top = ceiling(Math.max(1, ...shown.map(peak)));
    const place = (time: number, value: number) => `${100 - ((at - time) * 100) / span},${100 - (value * 100) / top}`;
    const peaks = shown.map((line) => `${line.title} ${rounded(peak(line))}${unit}`).join(", ");
    const newest = samples.at(-1);
    const nothing = newest ? "No requests" : "Measuring…";
    return (
        <section class="card chart" aria-label={title}>
            <header>
                <h2 class="grow">{title}</h2>
                <dl class="legend">
                    {lines.map(({ id, title }) => (
                        <div key={id}>
                            <dt>
                                <svg class={`line ${id}`} width="14" height="8" aria-hidden="true">
                                    <path d="M1,4 H13" />
                                </svg>
                                {title}
                            </dt>
                            <dd>{newest?.[id] === undefined ? "–" : rounded(newest[id]) + unit}</dd>
                        </div>
                    ))}
                </dl>
            </header>
            <div
                class="plot"
                role="img"
                aria-label={peaks ? `Highest in the last ${duration(span)}: ${peaks}` : nothing}
            >
                <div class="values">
                    {[top, top / 2, 0].map((value) => (
                        <span key={value}>{rounded(value) + unit}</span>
                    ))}
                </div>
                <svg viewBox="0 0 100 100" preserveAspectRatio="none">
                    <path class="grid" d="M0,0 H100 M0,50 H100 M0,100 H100" />
                    {shown.map(({ id }) => (
                        <path key={id} class={`line ${id}`} d={path(samples, id, place)} />
                    ))}
                </svg>
                {!peaks && <p>{nothing}</p>}
                <div class="times">
                    <span>{duration(span)} ago</span>
                    <span>now</span>
                </div>
            </div>
        </section>
    );
}

/** Returns the next round number whose half is round, too. */
function ceiling(value: number): number {
    const power = 10 ** Math.floor(Math.log10(value));
    return power * ([1, 2, 3, 4, 6, 8].find((step) => step * power >= value) ?? 10);
}

/** Connects neighbouring samples. One without a neighbour becomes a dot. */
function path(samples: Sample[], id: keyof Traffic, place: (time: number, value: number) => string): string {
    const steps = samples.map((sample, index) => {
        const value = sample[id];
        if (value === undefined) return "";
        const before = samples[index - 1];
        const connected = before?.[id] !== undefined && sample.at - before.at <= GAP_MILLIS;
        return connected ? `L${place(sample.at, value)}` : `M${place(sample.at, value)} h0.01`;
    });
    return steps.join(" ");
}
