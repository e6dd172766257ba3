import "./builtins.mjs";
import entry from "../openfeature.js";

export const { BanderaProvider } = entry;
export default entry;
