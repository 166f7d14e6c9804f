import { namesOfItems } from '../../engine/text/collections.ts'
import { hasStandbyMaster, isMesosLeaderUp, leadingMasterState, mesosLeaderOf } from '../../protocols/mesos/leader.ts'
import { MESOS_LIMITS } from '../../protocols/mesos/scenario/config.ts'
import { useNotices } from '../../store/notices.ts'
import { usePlayer } from '../../store/player/player.ts'
import { useLectureTask } from '../../store/presentedStop.ts'
import { performAction } from '../../store/session/performAction.ts'
import { mainView } from '../../store/view.ts'
import {
  type ActionFormField,
  type ActionFormValues,
  checkboxesField,
  choiceField,
  integerField,
  textField,
} from '../../ui/controls/actionFields.ts'
import type { ActionEntries } from '../../ui/menus/actionEntries.ts'
import { usePermissions } from '../../ui/page/usePermissions.ts'
import { ActionBar } from '../../ui/stage/ActionBar.tsx'
import { createCrashOrRecoverEntry } from '../../ui/stage/faultEntries.ts'
import { findOfferAnsweredByDraft } from './answer/draft.ts'
import { useUnsentOfferAnswer } from './answer/draftStore.ts'
import { useOfferAnswerActions } from './answer/offerAnswerActions.tsx'
import { canAddMesosFramework, createAddAgentAction, createAddFrameworkAction } from './model/additions.ts'
import { findOffersAwaitingUser } from './model/openOffers.ts'
import { acceptsMesosActions, findUserControlledFramework, getMesosAgentsAndFrameworks } from './model/participants.ts'
import { useMesosRun } from './typedRun.ts'

const AMOUNT_RANGE = [1, 1000] as const
/** The clock of the user's own cluster is fast, so a task must be longer there to be seen. */
const DEFAULT_DURATIONS_s = { lesson: 5, ownCluster: 120 } as const
const TASK_SIZE_FIELDS: readonly ActionFormField[] = [
  integerField('cpus', 'CPUs per task', AMOUNT_RANGE, 2),
  integerField('mem_gb', 'Memory per task (GB)', AMOUNT_RANGE, 4),
]
/** The maximum number of agents that the task form lists. A larger cluster gets a "Find an agent" form instead. */
const MAX_LISTED_AGENTS = 8

interface MesosActionBarProps {
  /** Whether the bar adds agents and frameworks, because the figure has no buttons for them. */
  hasAddButtons: boolean
}

/** The actions that the user can perform on the cluster at any step. The buttons that answer an offer come first. */
export function MesosActionBar({ hasAddButtons }: MesosActionBarProps) {
  const { canBuild } = usePermissions()
  const draft = useUnsentOfferAnswer((state) => state.draft)
  const opened = useMesosRun()
  const isTask = useLectureTask() !== undefined
  const answerActions = useOfferAnswerActions(opened?.frame)
  if (opened === undefined) return null
  const world = opened.frame
  // A task in which the student is a framework's scheduler needs no other action.
  if (isTask && findUserControlledFramework(world) !== undefined) return <ActionBar primary={answerActions} />
  // A task with several masters is about their failover. It can stop at the crash, which is otherwise too brief to see.
  if (isTask && leadingMasterState(world).masters.length > 1) {
    const isUp = isMesosLeaderUp(world)
    const next = () => (isUp ? performAction({ do: 'failMaster' }) : usePlayer.getState().animateTo(opened.length))
    const canContinue = hasStandbyMaster(world) && (isUp || opened.cursor < opened.length)
    const label = isUp ? `Crash ${mesosLeaderOf(world)}` : 'Continue'
    return <ActionBar primary={canContinue && { label, run: next, button: { weight: 'solid' } }} />
  }
  const { agents, frameworks } = getMesosAgentsAndFrameworks(world)
  const live = frameworks.filter((name) => acceptsMesosActions(world, name))
  const names = namesOfItems(agents)
  // Whether an offer is waiting for the user's answer. The Place and Decline buttons then need the space, so the other
  // actions move into the overflow menu.
  const isAnswering = findOffersAwaitingUser(world).length > 0 || findOfferAnsweredByDraft(draft, world) !== undefined
  const clusterActions: ActionEntries = [
    live.length > 0 && {
      label: 'Submit tasks',
      fields: [
        choiceField('framework', 'Framework', live),
        integerField('count', 'Number of tasks', [1, 100], 1),
        ...TASK_SIZE_FIELDS,
        integerField(
          'duration_s',
          'Task duration (s)',
          [1, MESOS_LIMITS.seconds],
          DEFAULT_DURATIONS_s[canBuild ? 'ownCluster' : 'lesson'],
        ),
        ...preferredField(names),
      ],
      onSubmit: ({ framework, prefers, ...values }) =>
        performAction({
          do: 'submit',
          framework: framework as string,
          task: { ...parseTask(values), ...(prefers && { prefers: prefers.split(',') }) },
        }),
    },
    hasAddButtons && { label: 'Add an agent', run: () => performAction(createAddAgentAction(world)) },
    names.length > MAX_LISTED_AGENTS && {
      label: 'Find an agent',
      fields: [textField('name', 'Name', names[0] as string)],
      onSubmit: ({ name = '' }) => selectAgentByName(name.trim(), names),
    },
  ]
  return (
    <ActionBar
      primary={answerActions}
      actions={[createCrashOrRecoverEntry(world, mesosLeaderOf(world), 'the master'), !isAnswering && clusterActions]}
      more={[
        isAnswering && clusterActions,
        hasAddButtons &&
          canAddMesosFramework(world) && {
            label: 'Add a framework',
            run: () => performAction(createAddFrameworkAction(world, canBuild)),
          },
        isMesosLeaderUp(world) && { label: 'Allocate now', run: () => performAction({ do: 'allocate' }) },
      ]}
    />
  )
}

/** Selects the agent with the given name, ignoring case. Returns whether that agent exists. */
function selectAgentByName(query: string, agents: readonly string[]): boolean {
  const found = agents.find((agent) => agent.toLowerCase() === query.toLowerCase())
  if (found !== undefined) mainView.getState().select(found)
  else {
    const lines = [`There is no agent named “${query}”. The agents are ${agents[0]} to ${agents.at(-1)}.`]
    useNotices
      .getState()
      .show({ kind: 'error', clearsOnNavigation: true, clearsOnStep: true, title: 'Agent not found', lines })
  }
  return found !== undefined
}

function parseTask({ count, cpus, mem_gb, duration_s }: ActionFormValues) {
  return { count: Number(count), cpus: Number(cpus), mem_gb: Number(mem_gb), duration_s: Number(duration_s) }
}

function preferredField(agents: readonly string[]): ActionFormField[] {
  return agents.length === 0 || agents.length > MAX_LISTED_AGENTS
    ? []
    : [checkboxesField('prefers', 'Agents that store the input', agents)]
}
