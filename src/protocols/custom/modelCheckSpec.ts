import type { ModelCheckBounds, ModelCheckSpec } from '../../engine/checker/modelCheckSpec.ts'
import { createArray } from '../../engine/text/collections.ts'
import { loadProtocolModule } from './runtime/protocolSandbox.ts'
import type { CustomAction, CustomMessage, CustomNodeState, CustomScenario, CustomTimer } from './state.ts'
import { findWarningsAboutInvariantResults } from './verdictWarnings.ts'

const DEFAULT_BOUNDS: Partial<ModelCheckBounds> = { timeouts: 2, repeats: 1 }

/**
 * The model checker ignores these actions. They only select one order of events, and the model checker tries every
 * order.
 */
const ORDERING_ACTIONS = ['advance', 'deliver', 'delay', 'drop', 'duplicate', 'fire', 'steady']

const isCommand = (action: CustomAction): boolean => action.do === 'command'

function customModelCheckSpec(
  scenario: CustomScenario,
  property: string | undefined,
  bounds: ModelCheckBounds,
): ModelCheckSpec<CustomNodeState, CustomMessage, CustomTimer, CustomAction> {
  const isFifo = scenario.network.fifo === true
  const scripted = scenario.actions.filter(({ at_step, omitted }) => at_step === undefined && !omitted)
  const module = loadProtocolModule(scenario.config.source)
  const { commands } = module
  // If the scenario lists no commands, the model checker tries all of them. Otherwise nothing would ever happen in a
  // protocol that only reacts to commands, and every invariant would hold.
  const triesAllCommands = scenario.may === undefined && !scripted.some(isCommand)
  const hasClicks = scenario.actions.some((action) => isCommand(action) && action.at_step !== undefined)
  const { repeats = 1 } = bounds
  const times = repeats === 1 ? 'once' : `${repeats} times`
  const offered = triesAllCommands
    ? commands.flatMap(({ name, nodes }) => nodes.map((node): CustomAction => ({ do: 'command', node, name })))
    : scripted.filter(isCommand)
  // The search runs each scripted command once anyway.
  const extraActions = createArray(triesAllCommands ? repeats : repeats - 1, () => offered).flat()
  const commandRule = triesAllCommands
    ? `The scenario has no scripted commands, so each command may run ${times} at each node that offers it, at any time and in any order.`
    : `Each remaining command in the scenario’s actions runs ${times}, at any time. The commands of one node ${repeats > 1 ? 'first run in' : 'keep'} their order. A command is skipped if its node has crashed.`
  const hasEndConditions = module.invariants.some(
    ({ name, isEndCondition }) => isEndCondition && (property ?? name) === name,
  )
  return {
    isFullyAsynchronous: true,
    isFifo,
    ignoresOperations: true,
    losesUndeliverableMessages: hasEndConditions,
    extraActions,
    isOrderingOnly: (action) => ORDERING_ACTIONS.includes(action.do),
    restrictions: [
      ...(isFifo ? ['FIFO channels'] : []),
      ...(extraActions.length > 0
        ? [
            `each command at most ${times} ${triesAllCommands ? 'per node' : 'per entry in the scenario'}${hasClicks ? ', or as often as in this run' : ''}`,
          ]
        : []),
      ...(commands.length > 0 && !triesAllCommands ? ['only the commands that the scenario lists'] : []),
    ],
    rules: [
      'Every node runs onStart before any other event. The number of states counts only the states after that.',
      ...(hasEndConditions
        ? [
            'An end condition must hold in every state in which only recoveries and new faults can still happen. A state is not final if a pending timer would change it, even if the bound on timeouts keeps the timer from firing.',
          ]
        : []),
      ...(commands.length > 0 ? [commandRule] : []),
      ...(hasClicks ? ['Each remaining command that you started with a button may run once, at any time.'] : []),
      ...(scenario.actions.some((action) => !isCommand(action) && !ORDERING_ACTIONS.includes(action.do))
        ? ['Each remaining crash, recovery, partition and heal in the scenario’s actions may happen once, at any time.']
        : []),
    ],
    findWarnings: (coverage) => [
      ...findWarningsAboutInvariantResults(module, property, coverage),
      ...(coverage.holds ? warnOfUnsearchedFaults(scenario, bounds, hasEndConditions) : []),
    ],
    // A message that arrives too early and is ignored can cause a deadlock, so end conditions need that order too.
    reduction: { postponesIgnoredMessages: !isFifo && !hasEndConditions, triesRandomRuns: true },
  }
}

/**
 * Warns if the scenario loses or duplicates more messages than the model checker's bounds allow. The model checker does
 * not replay those faults, so it could miss a violation that the scenario shows.
 */
function warnOfUnsearchedFaults(
  { actions, network }: CustomScenario,
  { losses, duplicates }: ModelCheckBounds,
  hasEndConditions: boolean,
): string[] {
  const faults = [
    { verb: 'drop', probability: network.loss, bound: losses, does: 'loses', noun: 'lost' },
    { verb: 'duplicate', probability: network.duplication, bound: duplicates, does: 'duplicates', noun: 'duplicated' },
  ]
  // To an invariant without FIFO channels, a lost message has the same effect as one that has not arrived yet.
  return faults
    .filter(({ verb }) => verb !== 'drop' || network.fifo || hasEndConditions)
    .filter(
      ({ verb, probability, bound }) =>
        bound < Math.max(Math.ceil(probability), actions.filter((action) => action.do === verb).length),
    )
    .map(
      ({ does, noun }) =>
        `The scenario ${does} more messages than the search allows. Raise the bound on ${noun} messages.`,
    )
}

/** The model checker settings of a user's protocol. */
export const customModelCheckSettings = { defaultBounds: DEFAULT_BOUNDS, modelCheckSpec: customModelCheckSpec }
