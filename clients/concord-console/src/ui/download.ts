/** Saves data as a file. The type keeps a browser from showing it as a page. */
export function download(name: string, parts: BlobPart[]) {
    const link = document.createElement("a");
    link.href = URL.createObjectURL(new Blob(parts, { type: "application/octet-stream" }));
    link.download = name;
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
