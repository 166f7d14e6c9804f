import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { onTestFinished } from 'vitest'
import { findPython } from '../../src/cli/findPython.ts'
import type { PythonSession } from '../../src/sandbox/python/pythonSession.ts'

const SERVER = `
import json, sys, tempfile, types
modules = {}
for line in sys.stdin:
    request = json.loads(line)
    for path, text in request.get("files", {}).items():
        module = modules[path] = types.ModuleType(path)
        # Pyodide always has the folder /tmp, but Windows does not.
        exec(text.replace('"/tmp/', repr(tempfile.gettempdir()) + ' + "/'), module.__dict__)
    if "fn" in request:
        print(getattr(modules["/clusterscope/" + request["module"] + ".py"], request["fn"])(request["argument"]), flush=True)
`

/** Starts one local Python that, like Pyodide, serves all tasks of a job. It ends with the test. */
export function startPythonForJob(): PythonSession {
  const [python, ...options] = findPython() ?? ['python3']
  const child = spawn(python, [...options, '-X', 'utf8', '-c', SERVER], { stdio: ['pipe', 'pipe', 'inherit'] })
  onTestFinished(() => void child.kill())
  const replies = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  const send = (request: object) => void child.stdin.write(`${JSON.stringify(request)}\n`)
  return {
    writeFiles: async (files) => send({ files }),
    async call(module, fn, argument) {
      send({ module, fn, argument })
      return (await replies.next()).value
    },
  }
}
