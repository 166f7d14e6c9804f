import type { Scenario } from '../../engine/scenario/scenario.ts'
import { prepareScenario } from '../../protocols/prepareScenario.ts'
import { getLoadedProtocol } from '../../protocols/registry.ts'
import { computeFinalVerdicts } from './finalVerdicts.ts'

/** This worker runs a scenario to its end twice: with the original code and with the modified code. */
self.addEventListener(
  'message',
  ({ data }: MessageEvent<Scenario>) =>
    void prepareScenario(data).then(() => self.postMessage(computeFinalVerdicts(getLoadedProtocol(data.lab), data))),
  { once: true },
)
