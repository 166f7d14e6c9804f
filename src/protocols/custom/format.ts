import * as v from 'valibot'
import type { DocumentPath, IsValidAtPath, ValidationError } from '../../engine/scenario/createExpectedGotError.ts'
import type { ScenarioParsingRules } from '../../engine/scenario/parse.ts'
import { commonActionSchemas, defineActionSchema, scenarioSchema, textSchema } from '../../engine/scenario/schema.ts'
import { isObject, strictObjectSchema, withDescription } from '../../engine/scenario/schemaHelpers.ts'
import { UserCodeError } from '../../engine/scenario/userCodeError.ts'
import { findByName } from '../../engine/text/collections.ts'
import { actionsAcceptedBySchema, validateNameIsKnown, validateNodesInActionExist } from '../formatChecks.ts'
import { CUSTOM_PROTOCOL_LIMITS } from './runtime/limits.ts'
import { loadProtocolModule, validateProtocolInvariants } from './runtime/protocolSandbox.ts'
import type { ProtocolModule } from './runtime/types.ts'
import type { CustomAction, CustomScenario } from './state.ts'

const nodeSchema = textSchema(CUSTOM_PROTOCOL_LIMITS.nodeNameCharacters)

const configSchema = strictObjectSchema({
  source: withDescription(
    'The protocol: a JavaScript module whose default export has the nodes, their handlers and the invariants.',
    textSchema(CUSTOM_PROTOCOL_LIMITS.sourceCharacters),
  ),
})

const actionSchema = v.variant('do', [
  defineActionSchema('command', 'Runs one of the protocol’s commands at a node.', {
    node: withDescription('The node that runs the command.', nodeSchema),
    name: withDescription(
      'The name of the command in the protocol’s field "commands".',
      textSchema(CUSTOM_PROTOCOL_LIMITS.nameCharacters),
    ),
  }),
  ...commonActionSchemas(nodeSchema),
])

/**
 * The format of a scenario with a user's protocol. Validation runs the user's module, because the module defines the
 * valid names of nodes, commands and invariants.
 */
export const customScenarioFormat: ScenarioParsingRules<CustomScenario> = {
  schema: scenarioSchema('custom', configSchema, actionSchema),
  supportsFifo: true,
  check(document, isValidAt) {
    if (!isObject(document.config) || !isValidAt(['config'])) return []
    try {
      const module = loadProtocolModule(document.config.source as string)
      // If an invariant throws for the initial states, the page would have no first frame to show.
      validateProtocolInvariants(module)
      return [
        ...actionsAcceptedBySchema<CustomAction>(document, isValidAt, ['actions', 'may', 'solution']).flatMap(
          ({ action, path }) => validateAction(module, action, path),
        ),
        ...validateExpectedInvariants(module, document.expect, isValidAt),
      ]
    } catch (error) {
      if (error instanceof UserCodeError) return [{ path: 'config.source', text: error.message }]
      throw error
    }
  },
}

function validateAction(module: ProtocolModule, action: CustomAction, path: DocumentPath): ValidationError[] {
  const { nodes, commands } = module
  if (action.do !== 'command') return validateNodesInActionExist(action, path, nodes)
  const command = findByName(commands, action.name)
  return command === undefined
    ? validateName([...path, 'name'], action.name, commands.map(nameOf), 'commands')
    : validateName([...path, 'node'], action.node, command.nodes, 'nodes for this command')
}

function validateExpectedInvariants(
  { invariants }: ProtocolModule,
  expectations: unknown,
  isValidAt: IsValidAtPath,
): ValidationError[] {
  if (!Array.isArray(expectations)) return []
  return expectations.flatMap((expectation: { property: string }, i) =>
    isValidAt(['expect', i])
      ? validateName(['expect', i, 'property'], expectation.property, invariants.map(nameOf), 'invariants')
      : [],
  )
}

const nameOf = ({ name }: { readonly name: string }): string => name

function validateName(path: DocumentPath, name: unknown, known: readonly string[], noun: string): ValidationError[] {
  return validateNameIsKnown(
    path,
    name,
    known,
    known.length > 0 ? undefined : `one of the protocol’s ${noun} (it has none)`,
  )
}
