import type { ReactNode } from 'react'
import type { ElementSize } from '../../../ui/useSize.ts'
import { areaOf } from './Areas.tsx'
import { USES } from './history.ts'
import { AGENTS, END_s } from './load.ts'
import { fillOfUse } from './looks.ts'
import { readPlace } from './place.ts'
import { recall } from './useHistories.ts'

/** Draws each framework's number of agents over the whole run. */
export async function drawSmall(rest: string, { width, height }: ElementSize): Promise<ReactNode> {
  const history = (await recall(readPlace(rest).applied, () => true)) ?? []
  const x = (at_s: number) => Math.round((Math.min(at_s, END_s) / END_s) * width)
  const y = (agents: number) => Math.round(height * (1 - agents / AGENTS))
  return USES.map((use) => <path key={use} d={areaOf(history, use, x, y)} fill={fillOfUse(use)} />)
}
