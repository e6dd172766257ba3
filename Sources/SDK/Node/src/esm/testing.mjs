import "./builtins.mjs";
import entry from "../testing.js";

export const { InMemoryFlags } = entry;
export default entry;
