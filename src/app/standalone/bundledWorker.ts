/** The app's script element. The browser provides it only while the script starts. */
const appScript = globalThis.document?.currentScript

let scriptUrl: string | undefined

/** Starts the single file's script as a worker. The build replaces each `new Worker` with a call of this function. */
export function startBundledWorker(name: string): Worker {
  // Inside a worker, the location is already the URL of the script.
  scriptUrl ??= appScript
    ? URL.createObjectURL(new Blob([appScript.textContent], { type: 'text/javascript' }))
    : location.href
  return new Worker(scriptUrl, { name })
}
