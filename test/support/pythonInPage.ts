import { build, type Plugin, type Rolldown } from 'vite'

/** Evaluates a JavaScript expression in a page of the built site, and awaits its value. */
export type Evaluate = (expression: string) => Promise<unknown>

/** Runs a program, and returns its variable `result`. */
const DRIVER = `
def run(source):
    variables = {}
    exec(source, variables)
    return str(variables.get("result"))
`

/** For tests that do not check the time limit. On a busy machine, WebKit can exceed it while it imports `urllib`. */
export const generousTimeLimit: Plugin = {
  name: 'generous-time-limit',
  transform: (code) => code.replace(/(?<=const PYTHON_TIME_LIMIT_SECONDS = )\d+/, '300'),
}

/** Adds the exports of a file in src/sandbox/python to the page, as the global variable `name`. */
export async function installPythonModule(
  evaluate: Evaluate,
  name: 'pythonSession' | 'PythonSandbox',
  plugins: Plugin[] = [],
): Promise<void> {
  const [{ output }] = (await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    plugins,
    build: { write: false, lib: { entry: `src/sandbox/python/${name}.ts`, formats: ['iife'], name } },
  })) as [Rolldown.RolldownOutput]
  await evaluate(`(() => { ${output[0].code}; window.${name} = ${name} })()`)
}

/**
 * Runs a program in a new session, and returns its variable `result` or the error's message. While the program runs,
 * `window.runningPython` is its `AbortController`.
 */
export function runPythonInPage(evaluate: Evaluate, source: string): Promise<unknown> {
  return evaluate(`(() => {
    const controller = new AbortController()
    return pythonSession.withPython(async (python) => {
      await python.writeFiles({ '/clusterscope/driver.py': ${JSON.stringify(DRIVER)} })
      const result = python.call('driver', 'run', ${JSON.stringify(source)})
      window.runningPython = controller
      return result
    }, controller).catch((error) => error.message).finally(() => delete window.runningPython)
  })()`)
}
