// The worker that runs Python. scripts/python/plugin.ts bundles it with Pyodide into one script, because the sandbox
// cannot load anything.
import { loadPyodide, type PyodideAPI } from 'pyodide'
import createPyodideModule from 'pyodide/pyodide.asm.mjs'
import { info } from 'pyodide/pyodide-lock.json'
import { MAX_EXCEPTION_MESSAGE_LENGTH } from '../limits.ts'
import { PYTHON_OUTPUT_LIMIT_MB } from './pythonLimits.ts'
import type { PythonStartRequest, PythonWorkerReply, PythonWorkRequest } from './pythonMessages.ts'
import {
  interruptAfter,
  limitFileWrites,
  limitPrinting,
  limitWasmMemory,
  removeWorkerCapabilities,
} from './restrictPythonWorker.ts'
import setupSource from './session_setup.py?raw'

const SETUP_MODULE = '_clusterscope_session'

async function startInterpreter({ wasm, stdlib, snapshot }: PythonStartRequest): Promise<PyodideAPI> {
  // Pyodide can only fetch its files, so this function answers with the files that the page has sent.
  globalThis.fetch = async (url) =>
    new Response((url instanceof Request ? url.url : url.toString()).endsWith('.wasm') ? wasm : stdlib, {
      headers: { 'Content-Type': 'application/wasm' },
    })
  const pyodide = await loadPyodide({
    createPyodideModule,
    indexURL: 'file:///pyodide/',
    lockFileContents: JSON.stringify({ info, packages: {} }),
    jsglobals: {},
    env: { PYTHONHASHSEED: '0' },
    stdin: () => null,
    _makeSnapshot: snapshot === undefined,
    _loadSnapshot: snapshot,
  })
  if (snapshot === undefined) {
    pyodide.FS.writeFile(`${SETUP_MODULE}.py`, setupSource)
    pyodide.runPython(`__import__("${SETUP_MODULE}"); __import__("os").remove("${SETUP_MODULE}.py")`)
  }
  return pyodide
}

async function serveSession(port: MessagePort, start: PythonStartRequest): Promise<void> {
  const reply = (message: PythonWorkerReply) => port.postMessage(message)
  removeWorkerCapabilities()
  const pyodide = await startInterpreter(start)
  Reflect.deleteProperty(globalThis, 'fetch')
  const snapshot = start.snapshot === undefined ? pyodide.makeMemorySnapshot() : undefined
  const isOutOfMemory = limitWasmMemory()
  let isInterruptible = false
  let isOutOfFileSpace = false
  // The page ends the worker when it receives a failure. An interruptible call may first return what it has.
  limitFileWrites(pyodide, () => {
    isOutOfFileSpace = true
    if (!isInterruptible) reply({ failure: 'memory' })
  })
  limitPrinting(pyodide, () => reply({ failure: 'output' }))
  const serve: (request: string) => string = pyodide.pyimport(SETUP_MODULE).serve

  function answer(request: PythonWorkRequest): PythonWorkerReply {
    const { interruptAfterMs, ...work } = { interruptAfterMs: undefined, ...request }
    const cancelInterrupt = interruptAfterMs === undefined ? undefined : interruptAfter(pyodide, interruptAfterMs)
    isInterruptible = interruptAfterMs !== undefined
    try {
      const text = serve(JSON.stringify(work))
      if (isOutOfMemory() || isOutOfFileSpace || text.startsWith('-MemoryError'))
        return { failure: 'memory', ...(isInterruptible && text.startsWith('+') && { partialResult: text.slice(1) }) }
      if (text.startsWith('-')) return { exception: text.slice(1, MAX_EXCEPTION_MESSAGE_LENGTH) }
      return text.length > PYTHON_OUTPUT_LIMIT_MB * 2 ** 20 ? { failure: 'output' } : { result: text.slice(1) }
    } catch (error) {
      if (isOutOfMemory()) return { failure: 'memory' }
      // Recursion through built-in functions can overflow the browser's stack before Python notices.
      return { failure: /call stack|recursion/i.test(String(error)) ? 'recursion' : 'crash' }
    } finally {
      cancelInterrupt?.()
    }
  }

  port.onmessage = ({ data }) => reply(answer(data))
  reply({ snapshot })
}

self.addEventListener(
  'message',
  ({ ports: [port] }) => {
    if (port) port.onmessage = ({ data }) => void serveSession(port, data).catch(reportError)
  },
  { once: true },
)
