export function count(number: number): string {
    return number.toLocaleString("en");
}

/** Returns "1 entry" or "2 entries". */
export function counted(number: number, one: string, many = `${one}s`): string {
    return `${count(number)} ${number === 1 ? one : many}`;
}

export const entries = (number: number) => counted(number, "entry", "entries");

export function size(bytes: number): string {
    const power = Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
    const scaled = bytes / 1024 ** power;
    return `${scaled.toFixed(power > 0 && scaled < 10 ? 1 : 0)} ${["B", "KiB", "MiB", "GiB", "TiB"][power] ?? ""}`;
}

/** Returns a duration in its largest sensible unit: "45 s", "12 min", "3 h", "20 days". */
export function duration(millis: number): string {
    const seconds = Math.max(0, Math.round(millis / 1000));
    if (seconds < 120) return `${seconds} s`;
    if (seconds < 7200) return `${Math.round(seconds / 60)} min`;
    return seconds < 172_800 ? `${Math.round(seconds / 3600)} h` : `${Math.round(seconds / 86_400)} days`;
}

/** Shortens a duration of the API: "PT1H30M" becomes "1h30m". */
export function period(iso: string): string {
    return iso.replace(/[PT]/g, "").toLowerCase();
}

/** Makes control characters visible, and spaces at the ends of a key or of one of its parts. */
export function visible(name: string): string {
    return name
        .replace(/(?<=^|\/) +| +(?=\/|$)/g, (spaces) => "␣".repeat(spaces.length))
        .replace(/[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu, "�");
}
