import type { Scenario } from '../../engine/scenario/scenario.ts'
import { prepareScenario } from '../../protocols/prepareScenario.ts'
import { protocolOf } from '../../protocols/registry.ts'
import { endsOf } from './ends.ts'

/** This worker runs a scenario to its end twice: with the original code and with the modified code. */
self.addEventListener(
  'message',
  ({ data }: MessageEvent<Scenario>) =>
    void prepareScenario(data).then(() => self.postMessage(endsOf(protocolOf(data.lab), data))),
  { once: true },
)
