import * as v from 'valibot'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { type MesosAction, mesosActionSchema } from './config.ts'

/**
 * Parses an action and fills in its defaults. Actions from a file already have their defaults; actions from the page do
 * not. Returns undefined for an invalid action, which scenario validation reports in detail.
 */
export function spellOut(action: ScenarioAction): MesosAction | undefined {
  const read = v.safeParse(mesosActionSchema, action)
  return read.success ? (read.output as MesosAction) : undefined
}
