const THEME = "concord-theme";

function apply(theme: string | null) {
    document.documentElement.style.colorScheme = theme ?? "";
}

/** Switches between the theme of the system and the other one. */
export function switchTheme() {
    const other = matchMedia("(prefers-color-scheme: dark)").matches ? "light" : "dark";
    const theme = document.documentElement.style.colorScheme === other ? null : other;
    apply(theme);
    if (theme) localStorage.setItem(THEME, theme);
    else localStorage.removeItem(THEME);
}

try {
    apply(localStorage.getItem(THEME));
} catch {
    // A browser that blocks storage has the theme of the system.
}
