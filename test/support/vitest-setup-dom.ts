import '@testing-library/jest-dom/vitest'
import { MessageChannel } from 'node:worker_threads'
import { cleanup, configure } from '@testing-library/react'
import { afterAll, afterEach, beforeEach, expect, vi } from 'vitest'

// React reports problems such as duplicate keys or updates outside `act` with console.error, which fails the test.
beforeEach(() => {
  vi.spyOn(console, 'error')
})
// A test that causes an error on purpose must clear the spy.
afterEach(() => expect(console.error).not.toHaveBeenCalled())

// The timeout is generous, so a slow machine passes and only conditions that never become true fail.
configure({ asyncUtilTimeout: 60_000 })

// Testing Library cleans up automatically only if the test runner's functions are global.
afterEach(cleanup)

// The simulated DOM would send requests to localhost:3000, where an unrelated server may be running.
globalThis.fetch = () => Promise.reject(new TypeError('Unit tests have no network.'))

// A long run is recorded in time slices, which need a channel that delivers its messages.
const channels = []
globalThis.MessageChannel = class extends MessageChannel {
  constructor() {
    super()
    channels.push(this)
  }
}
// A recording must not go on after its file's window has been removed.
afterAll(() => {
  for (const { port1 } of channels) port1.onmessage = null
})
