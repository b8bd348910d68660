/** Cuts a page out of a list that the API returns as a whole. `from` is the position of its first item. */
export function pageOf<T>(all: T[], from: string | undefined, length = 50): { items: T[]; next?: string } {
    const start = Math.max(0, Number(from) || 0);
    const end = start + length;
    return { items: all.slice(start, end), next: end < all.length ? String(end) : undefined };
}

export function contains(text: string, part = ""): boolean {
    return text.toLowerCase().includes(part.toLowerCase());
}
