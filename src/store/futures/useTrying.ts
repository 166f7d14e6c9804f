import { useEffect, useState } from 'react'
import type { Future } from '../../engine/explore/futures.ts'
import type { Moment, Tried, TryingReport } from './tryOrders.ts'

/** How far the orders of a moment have been tried. */
export interface Trying {
  /** Undefined until it is known what is in flight. */
  readonly tried: Tried | undefined
  readonly futures: readonly Future[]
  readonly state: 'working' | 'done' | 'cancelled' | 'failed'
  /** Why it failed. */
  readonly why?: string
}

const BEGUN: Trying = { tried: undefined, futures: [], state: 'working' }

/** Tries the orders of a moment in a thread of its own, for as long as somebody looks. */
export function useTrying({ scenario, step }: Moment): Trying & { readonly cancel: () => void } {
  const [trying, setTrying] = useState(BEGUN)
  const isOver = trying.state !== 'working'
  useEffect(() => {
    if (isOver) return
    const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
    worker.addEventListener('message', ({ data }: MessageEvent<TryingReport>) =>
      setTrying((before) => withReport(before, data)),
    )
    worker.addEventListener('error', (event) => {
      event.preventDefault()
      const why = event.message || 'the simulator did not load. Check your connection'
      setTrying((before) => withReport(before, { kind: 'failed', why }))
    })
    worker.postMessage({ scenario, step } satisfies Moment)
    return () => worker.terminate()
  }, [scenario, step, isOver])
  return { ...trying, cancel: () => setTrying({ ...trying, state: 'cancelled' }) }
}

function withReport(before: Trying, report: TryingReport): Trying {
  if (report.kind === 'begun') return { ...before, tried: report.tried }
  if (report.kind === 'failed') return { ...before, state: 'failed', why: report.why }
  const futures = [...before.futures, ...report.futures]
  return { ...before, futures, state: futures.length === before.tried?.total ? 'done' : 'working' }
}
