import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { onTestFinished } from 'vitest'
import { findPython } from '../../src/cli/findPython.ts'
import type { PythonSession } from '../../src/sandbox/python/pythonSession.ts'

const SERVER = `
import importlib, json, os, sys, tempfile
with tempfile.TemporaryDirectory() as root:
    # Pyodide always has the folders /tmp and /clusterscope, but this computer may not.
    def localize(text):
        return text.replace('"/tmp/', repr(root) + ' + "/')
    sys.path.insert(0, root + "/clusterscope")
    for line in sys.stdin:
        request = json.loads(line.replace("/clusterscope/", root.replace(os.sep, "/") + "/clusterscope/"))
        for path, text in request.get("files", {}).items():
            os.makedirs(os.path.dirname(path), exist_ok=True)
            with open(path, "w") as file:
                file.write(localize(text))
        importlib.invalidate_caches()
        if "fn" in request:
            print(getattr(importlib.import_module(request["module"]), request["fn"])(request["argument"]), flush=True)
`

/** Starts one local Python that, like Pyodide, serves all tasks of a job. It ends with the test. */
export function startPythonForJob(): PythonSession {
  const [python, ...options] = findPython() ?? ['python3']
  const child = spawn(python, [...options, '-X', 'utf8', '-c', SERVER], { stdio: ['pipe', 'pipe', 'inherit'] })
  onTestFinished(() => void child.stdin.end())
  const replies = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  const send = (request: object) => void child.stdin.write(`${JSON.stringify(request)}\n`)
  async function call(module: string, fn: string, argument: string): Promise<string> {
    send({ module, fn, argument })
    return (await replies.next()).value
  }
  return {
    writeFiles: async (files) => send({ files }),
    call,
    callInterruptibly: call,
  }
}
