import { onTestFinished, vi } from 'vitest'

/**
 * An experiment checks for cancellation only after 40 ms of work. With this clock, which advances a second at each
 * reading, it checks at every opportunity, however fast the machine is.
 */
export function forceCancellationChecks(): void {
  let now = performance.now()
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => {
    now += 1000
    return now
  })
  onTestFinished(() => clock.mockRestore())
}
