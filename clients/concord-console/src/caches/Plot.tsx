import "../overview/overview.css";
import { count, counted } from "../ui/format";
import { type Cache, clock, hitRate } from "./counts";

/** The height of the highest bar, in percent of the plot. */
const BAR_HEIGHT = 45;

/** A minute without calls is a gap. */
function Line({ rates }: { rates: Cache["hitRates"] }) {
    const steps = rates.map((rate, minute) =>
        rate === null
            ? ""
            : `${typeof rates[minute - 1] === "number" ? "L" : "M"}${minute + 0.4},${100 - 100 * rate} h0.2`,
    );
    return <path class="line" d={steps.join(" ")} />;
}

function describe(rates: Cache["hitRates"]): string {
    const known = rates.filter((rate) => rate !== null).map((rate) => Math.round(100 * rate));
    return known.length > 0
        ? `Hit rate in the last hour: ${Math.min(...known)} to ${Math.max(...known)} %`
        : "No calls in the last hour";
}

export function Sparkline({ hitRates, fellAt }: Cache) {
    return (
        <svg
            class={fellAt ? "chart sparkline fell" : "chart sparkline"}
            viewBox="0 0 60 100"
            preserveAspectRatio="none"
            role="img"
            aria-label={describe(hitRates)}
        >
            <path class="grid" d="M0,0 H60 M0,100 H60" />
            <Line rates={hitRates} />
        </svg>
    );
}

/** The hit rate of each minute, over its misses and the clears that may explain them. */
export function Plot({ hitRates, minutes = [], removals = [] }: Cache) {
    const peak = Math.max(0, ...minutes.map(({ misses = 0 }) => misses));
    const start = Date.parse(minutes[0]?.time ?? "");
    const cleared = removals
        .filter(({ kind }) => kind === "clear")
        .map(({ time }) => Math.floor((Date.parse(time) - start) / 60_000));
    return (
        <section class="card chart">
            <header>
                <h2 class="grow">Hit rate</h2>
                <div class="legend muted">
                    <span class="misses">Misses, up to {count(peak)} a minute</span>
                    <span class="cleared">Cleared</span>
                </div>
            </header>
            <div class="plot" role="img" aria-label={describe(hitRates)}>
                <div class="values">
                    {[100, 50, 0].map((value) => (
                        <span key={value}>{value}&nbsp;%</span>
                    ))}
                </div>
                <svg viewBox="0 0 60 100" preserveAspectRatio="none">
                    <path class="grid" d="M0,0 H60 M0,50 H60 M0,100 H60" />
                    {minutes.map((minute, x) => {
                        const height = (BAR_HEIGHT * (minute.misses ?? 0)) / (peak || 1);
                        return (
                            <g key={minute.time}>
                                <title>{`${clock(minute.time)}: ${hitRate(minute)}, ${counted(minute.misses ?? 0, "miss", "misses")}`}</title>
                                <rect class="minute" x={x} width={1} height={100} />
                                <rect class="misses" x={x + 0.15} y={100 - height} width={0.7} height={height} />
                                {(!!minute.clears || cleared.includes(x)) && (
                                    <path class="cleared" d={`M${x + 0.5},0 V100`} />
                                )}
                            </g>
                        );
                    })}
                    <Line rates={hitRates} />
                </svg>
                {hitRates.every((rate) => rate === null) && <p>No calls</p>}
                <div class="times">
                    {[0, 30, 59].map((minute) => (
                        <span key={minute}>{clock(minutes[minute]?.time)}</span>
                    ))}
                </div>
            </div>
        </section>
    );
}
