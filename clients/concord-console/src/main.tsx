import "./ui/theme.css";
import "./ui/parts.css";
import { QueryClientProvider } from "@tanstack/preact-query";
import { render } from "preact";
import { queries } from "./api/live";
import { startSession } from "./session/start";
import { App } from "./shell/App";

const start = await startSession();
render(
    <QueryClientProvider client={queries}>
        <App start={start} />
    </QueryClientProvider>,
    document.getElementById("console") ?? document.body,
);
