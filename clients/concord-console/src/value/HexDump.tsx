import { size } from "../ui/format";
import type { Bytes } from "./content";
import "./value.css";

const SHOWN_BYTES_MAX = 4096;
const ROW_BYTES = 16;

const hex = (number: number, digits: number) => number.toString(16).padStart(digits, "0");

function rowAt(bytes: Bytes, offset: number): string {
    const row = Array.from(bytes.subarray(offset, offset + ROW_BYTES));
    const digits = row.map((byte) => hex(byte, 2)).join(" ");
    const letters = row.map((byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : "·")).join("");
    return `${hex(offset, 4)}  ${digits.padEnd(ROW_BYTES * 3)} ${letters}`;
}

/** Shows the first bytes of a value, and never interprets them. */
export function HexDump({ bytes }: { bytes: Bytes }) {
    const rows = Math.ceil(Math.min(bytes.length, SHOWN_BYTES_MAX) / ROW_BYTES);
    return (
        <pre class="hex" tabIndex={0} role="group" aria-label="Bytes of the value">
            {Array.from({ length: rows }, (_, row) => rowAt(bytes, row * ROW_BYTES)).join("\n")}
            {bytes.length > SHOWN_BYTES_MAX && `\n… and ${size(bytes.length - SHOWN_BYTES_MAX)} more`}
        </pre>
    );
}
