@rem The npm scripts start with "exec" so that on Linux and macOS signals reach Node and not a shell.
@rem cmd.exe has no such command and runs this file instead.
@%*
