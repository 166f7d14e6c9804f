import type { Frame } from '../../../engine/record/frame.ts'
import { formatErrorSentences } from '../../../engine/scenario/createExpectedGotError.ts'
import type { UnvalidatedAction } from '../../../engine/scenario/scenario.ts'
import { distinctItems, inclusiveIntegerRange } from '../../../engine/text/collections.ts'
import { mapRecordValues } from '../../../protocols/collections.ts'
import type { QuorumConfig, QuorumRequestAction } from '../../../protocols/quorum/config.ts'
import { createReplicaPlacement } from '../../../protocols/quorum/placement.ts'
import { validateQuorumRequest } from '../../../protocols/quorum/validation/validateRequest.ts'
import {
  QUORUM_LEVEL_NAMES,
  type QuorumLevel,
  resolveQuorumLevel,
  totalReplicaVotes,
} from '../../../protocols/quorum/votes.ts'
import { showErrorNotice } from '../../../store/notices.ts'
import { performAction } from '../../../store/session/performAction.ts'
import {
  type ActionFormField,
  type ActionFormValues,
  checkboxesField,
  choiceField,
  textField,
} from '../../../ui/controls/actionFields.ts'
import { usePermissions } from '../../../ui/page/usePermissions.ts'
import { ActionBar } from '../../../ui/stage/ActionBar.tsx'
import { createPartitionEntry } from '../../../ui/stage/faultEntries.ts'
import { getLabeledPartitionSides } from '../model/partitionSides.ts'
import { openQuorumSliders } from '../sliders/sliderRun.ts'
import { useQuorumRun } from '../typedRun.ts'
import { replaceCrashedClient, suggestQuorumRequest } from './requestActions.ts'
import { useIsDrawingPartition } from './useIsDrawingPartition.ts'

const DEFAULT_LEVEL = 'default'

/** Returns the form field for the W or R of a single request. The leader scheme has no such field. */
function createQuorumSizeFormFields(name: 'w' | 'r', config: QuorumConfig): ActionFormField[] {
  if (config.scheme === 'leader') return []
  const total = totalReplicaVotes(config)
  return [
    choiceField(name, name === 'w' ? 'Write quorum' : 'Read quorum', [
      { value: DEFAULT_LEVEL, text: `Default (${config[name]})` },
      ...QUORUM_LEVEL_NAMES.map((value) => ({ value, text: `${value} (${resolveQuorumLevel(value, total)})` })),
      ...inclusiveIntegerRange(1, total).map(String),
    ]),
  ]
}

/** Converts the option chosen in the form to the `w` or `r` field of an action. The option "Default" adds no field. */
function parseQuorumSizeFormField(name: 'w' | 'r', option = DEFAULT_LEVEL): Record<string, QuorumLevel> {
  if (option === DEFAULT_LEVEL) return {}
  return { [name]: QUORUM_LEVEL_NAMES.find((level) => level === option) ?? Number(option) }
}

/** The label of a partition's side lists this many replicas by name, and only counts the rest. */
const MAX_LISTED_NAMES = 4

/**
 * Returns the form field in which the user chooses a new client's side of a network partition. Returns no field if
 * there is no partition.
 *
 * Each side is identified by one of its replicas. The default is a side without a client, because the user needs a new
 * client to reach the replicas on that side.
 */
function partitionSideFields(frame: Frame, { nodes }: QuorumConfig): ActionFormField[] {
  const sides = getLabeledPartitionSides(frame).flatMap(({ letter, members }) => {
    const replicas = members.filter((name) => nodes.includes(name))
    const [first] = replicas
    if (first === undefined) return []
    const more = replicas.length > MAX_LISTED_NAMES ? ` and ${replicas.length - MAX_LISTED_NAMES} more` : ''
    const text = `${letter}: ${replicas.slice(0, MAX_LISTED_NAMES).join(', ')}${more}`
    return [{ value: first, text, hasClient: members.length > replicas.length }]
  })
  const initial = sides.find(({ hasClient }) => !hasClient) ?? sides[0]
  if (initial === undefined) return []
  return [choiceField('beside', 'Side for a new client', sides, initial.value)]
}

/** The actions that the user can perform at any step: write, read and partition. */
export function QuorumActionBar() {
  const opened = useQuorumRun()
  const { canBuild } = usePermissions()
  const isDrawingPartition = useIsDrawingPartition()
  if (opened === undefined) return null
  const { frame, scenario } = opened
  const { config } = scenario
  const { key, writer, reader, value } = suggestQuorumRequest(frame, scenario)
  const replicas = createReplicaPlacement(config)(key)
  const sides = partitionSideFields(frame, config)
  const submit = (action: UnvalidatedAction): boolean => {
    const errors = validateQuorumRequest(action as QuorumRequestAction, config)
    if (errors.length === 0) return performAction(action)
    showErrorNotice(`Cannot run ${action.do}()`, formatErrorSentences(errors), { clearsOnStep: true })
    return false
  }
  const smallerHalf = config.nodes.slice(-Math.max(1, Math.floor(config.nodes.length / 2)))
  const partition = createPartitionEntry(frame, smallerHalf, {
    prompt: 'Select the nodes on one side of the partition, or draw a line between nodes',
    healHint: 'End the partition, so that all nodes can communicate again',
    submitLabel: () => 'Partition',
    // While the form is open, the user may draw a partition line across the figure instead. Drawing the line closes
    // the form, and keeps it from reappearing when the partition heals.
    open: isDrawingPartition,
    onOpenChange: (isOpen) => useIsDrawingPartition.setState(isOpen),
  })
  return (
    <ActionBar
      primary={[
        canBuild && {
          label: 'Choose the quorums',
          hint: 'Set N, W and R, and click replicas to choose both quorums',
          run: openQuorumSliders,
        },
      ]}
      actions={[
        {
          label: 'Write a value',
          submitLabel: () => 'Write',
          fields: [
            textField('client', 'Client', replaceCrashedClient(frame, writer)),
            ...sides,
            textField('key', 'Key', key),
            textField('value', 'Value', value),
            ...createQuorumSizeFormFields('w', config),
          ],
          onSubmit: ({ w, ...values }) =>
            submit({ do: 'put', ...trimValues(values), ...parseQuorumSizeFormField('w', w) }),
        },
        {
          label: 'Read a key',
          submitLabel: () => 'Read',
          fields: [
            textField('client', 'Client', replaceCrashedClient(frame, reader)),
            ...sides,
            textField('key', 'Key', key),
            ...createQuorumSizeFormFields('r', config),
            // The user may enter a key that is stored on other nodes, so list all nodes, starting with the current key's
            // replicas.
            checkboxesField(
              'from',
              'Replicas to ask first (default: all)',
              distinctItems([...replicas, ...config.nodes]),
            ),
          ],
          onSubmit: ({ from, r, ...values }) => {
            const first = from ? { from: from.split(',') } : {}
            return submit({ do: 'get', ...trimValues(values), ...first, ...parseQuorumSizeFormField('r', r) })
          },
        },
        partition,
      ]}
      more={[]}
    />
  )
}

function trimValues(values: ActionFormValues): Record<string, string> {
  return mapRecordValues(values, (text) => text.trim())
}
