// Converts old forms and aliases in a document that is parsed but not yet validated, so that the schemas describe only
// today's format. A document is untrusted: any field may be missing or have a wrong type.

import { isObject } from '../engine/scenario/schemaHelpers.ts'
import { mapRecordValues } from '../protocols/collections.ts'

/** Another name for the action `crash`. */
const CRASH_ALIAS = 'fail'

type Upgrade = (value: unknown) => unknown

const inFields =
  (upgrades: Readonly<Record<string, Upgrade>>): Upgrade =>
  (value) => {
    if (!isObject(value)) return value
    const present = Object.entries(upgrades).filter(([name]) => Object.hasOwn(value, name))
    return { ...value, ...Object.fromEntries(present.map(([name, upgrade]) => [name, upgrade(value[name])])) }
  }

const inItems =
  (upgrade: Upgrade): Upgrade =>
  (value) =>
    Array.isArray(value) ? value.map(upgrade) : value

/** Upgrades an action, or an allowed move, which names an action in the same field. */
const upgradeAction: Upgrade = (action) =>
  isObject(action) && action.do === CRASH_ALIAS ? { ...action, do: 'crash' } : action

const upgradeActions = inItems(upgradeAction)

export const upgradeScenarioDocument = inFields({
  actions: upgradeActions,
  may: upgradeActions,
  solution: upgradeActions,
  allowed: upgradeActions,
})

const upgradeTask = inFields({ allowed: upgradeActions, solution: inFields({ actions: upgradeActions }) })
const upgradeStop = inFields({ beats: inItems(inFields({ task: upgradeTask })) })

/** The scenarios inside the lecture are upgraded separately, by `upgradeScenarioDocument`. */
export const upgradeLectureDocument = inFields({ sections: inItems(inFields({ stops: inItems(upgradeStop) })) })

export const upgradeBranchOfLink = inFields({ action: upgradeAction, later: upgradeActions })

/** Upgrades a student's answer to one item, in a hand-in or in the browser's storage. */
export const upgradeAnswer = inFields({ moves: upgradeActions })

export const upgradeHandInDocument = inFields({
  answers: (answers) => (isObject(answers) ? mapRecordValues(answers, upgradeAnswer) : answers),
})

/** A `JSON.stringify` replacer that adds the aliases to a JSON Schema, so that editors accept what the loader accepts. */
export function addAliasesToJsonSchema(key: string, value: unknown): unknown {
  if (!Array.isArray(value)) return value
  if (key === 'enum') return value.flatMap((verb) => (verb === 'crash' ? [verb, CRASH_ALIAS] : [verb]))
  return value.flatMap((option) => {
    const verb = option?.properties?.do
    if (verb?.const !== 'crash') return [option]
    const properties = { ...option.properties, do: { ...verb, const: CRASH_ALIAS } }
    const description = 'Crashes a node. This is another name for the action "crash".'
    return [option, { ...option, properties, description }]
  })
}
