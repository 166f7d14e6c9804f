import { stepTeller } from '../../cli/traceStep.ts'
import { StepStream } from '../../engine/record/stepStream.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { AnyProtocol } from '../../protocols/registry.ts'
import type { Work } from './work.ts'

/** The number of steps between two progress reports. */
const STEPS_AT_ONCE = 500

/** Returns the output of `clusterscope trace` for a scenario, in chunks. */
export async function traceOf(protocol: AnyProtocol, scenario: Scenario, steps: number, work: Work): Promise<string[]> {
  const tell = stepTeller(protocol, scenario, false)
  const stream = new StepStream(protocol, scenario)
  const pieces: string[] = []
  let lines: string[] = []
  const gather = () => {
    pieces.push(lines.map((line) => `${line}\n`).join(''))
    lines = []
  }
  for (let next = stream.next(); next !== undefined; next = stream.next()) {
    lines.push(JSON.stringify(tell(next.step, next.sent)))
    if (lines.length < STEPS_AT_ONCE) continue
    gather()
    await work.report(next.step.index / Math.max(steps, next.step.index))
  }
  lines.push(JSON.stringify(stream.result()))
  gather()
  return pieces
}
