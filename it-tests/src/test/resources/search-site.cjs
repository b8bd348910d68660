// Runs the search worker of the site as a browser does. Prints a line for each question, with the best page first.
// Usage: node search-site.cjs SITE QUESTION...
const fs = require("node:fs");
const vm = require("node:vm");

const [site, ...questions] = process.argv.slice(2);
const read = (file) => fs.readFileSync(`${site}/${file}`, "utf8");
const SETUP = 0;
const QUERY = 2;

let receive;
let answer;
globalThis.self = globalThis;
globalThis.addEventListener = (_, listener) => (receive = listener);
globalThis.postMessage = (message) => (answer = message.data);
vm.runInThisContext(read(read("index.html").match(/"search": "([^"]+)"/)[1]));

(async () => {
    await receive({ data: { type: SETUP, data: { ...JSON.parse(read("search/search_index.json")), options: {} } } });
    for (const question of questions) {
        await receive({ data: { type: QUERY, data: question } });
        const pages = answer.items.map((sections) => sections[0].location.split("#")[0]);
        console.log(pages.join(" "));
    }
})();
