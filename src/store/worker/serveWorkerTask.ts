/** A message from a worker that runs one task: any number of progress reports, and then the result. */
export type WorkerTaskMessage<Result, Progress> = { readonly progress: Progress } | { readonly result: Result }

/**
 * The worker's side of `runWorkerTask`: runs `task` on the first message and posts its progress and its result. An
 * exception reaches the page as an `error` event.
 */
export function serveWorkerTask<Request, Result, Progress>(
  task: (request: Request, reportProgress: (progress: Progress) => void) => Result | Promise<Result>,
): void {
  const post = (message: WorkerTaskMessage<Result, Progress>) => self.postMessage(message)
  const serve = async (request: Request) => post({ result: await task(request, (progress) => post({ progress })) })
  self.addEventListener('message', ({ data }) => void serve(data).catch(reportError), { once: true })
}
