internal import CLI

await runCommandLine()
