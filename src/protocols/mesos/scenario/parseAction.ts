import * as v from 'valibot'
import { type MesosAction, mesosActionSchema } from './config.ts'

/**
 * Parses an action and fills in its defaults. Actions from a file already have their defaults; actions from the page do
 * not. Returns undefined for an invalid action, which scenario validation reports in detail.
 */
export function parseMesosAction(action: MesosAction): MesosAction | undefined {
  const parsed = v.safeParse(mesosActionSchema, action)
  return parsed.success ? parsed.output : undefined
}
