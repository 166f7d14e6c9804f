import type { ReactElement } from 'react'
import { createArray } from '../../../engine/text/collections.ts'
import { parsePastedInteger } from '../../../engine/text/pastedList.ts'
import { sumOfVotes } from '../../../experiments/quorum/voting.ts'
import { ProblemFieldReader, type ProblemFieldTexts } from '../../../problems/definition.ts'
import { type QuorumSystem, quorumSystem } from '../../../problems/quorum/quorumSystem.ts'
import { parseVoteList } from '../../../problems/quorum/voteList.ts'
import type { SystemDefinition } from '../../../problems/system.ts'
import type { QuorumConfig, QuorumScenario } from '../../../protocols/quorum/config.ts'
import { totalReplicaVotes } from '../../../protocols/quorum/votes.ts'
import { SystemSettings } from '../../SystemSettings.tsx'
import { editQuorumSizes } from '../actions/editSizes.ts'
import { editQuorumScenario } from '../typedRun.ts'

interface Props {
  readonly scenario: QuorumScenario
  /** The controls for a system that is too large for the form. */
  readonly fallback: ReactElement
}

/** The fields of the quorum system in Settings. */
export function QuorumSystemSettings({ scenario, fallback }: Props): ReactElement {
  const { config } = scenario
  const current = quorumSystem.readScenario(scenario)
  if (current === undefined) return fallback
  const { n, votes, w, r } = quorumSystem.fields
  // Only strict quorums count votes, and a single leader has no W or R.
  const allowsVotes = config.scheme === 'quorum' && !config.sloppy
  const size = { range: { min: 1, max: totalReplicaVotes(config) }, isHidden: () => config.scheme === 'leader' }
  const system: SystemDefinition<QuorumSystem> = {
    ...quorumSystem,
    fields: { n, w: { ...w, ...size }, r: { ...r, ...size }, votes: { ...votes, isHidden: () => !allowsVotes } },
    help: allowsVotes ? quorumSystem.help : undefined,
    parse: ({ texts }) => quorumSystem.parse(new ProblemFieldReader(fitUneditedFields(texts, current))),
  }
  return <SystemSettings system={system} scenario={scenario} onApply={(to) => applySystem(config, to)} />
}

/** Makes N and the votes follow each other, and lowers W and R to the total, unless the user has edited them too. */
function fitUneditedFields(texts: ProblemFieldTexts, current: ProblemFieldTexts): ProblemFieldTexts {
  const count = parsePastedInteger(texts.n ?? '', quorumSystem.fields.n.range)
  const typed = parseVoteList(texts.votes ?? '')
  if (!count.ok || !typed.ok) return texts
  const isEdited = (name: string) => texts[name] !== current[name]
  const n = isEdited('n') ? count.value : typed.value.length || count.value
  const votes = isEdited('votes') || !texts.votes ? typed.value : createArray(n, (i) => typed.value[i] ?? 1)
  const limit = (name: string) =>
    isEdited(name) ? (texts[name] ?? '') : String(Math.min(Number(current[name]), sumOfVotes(votes) || n))
  return { n: String(n), votes: votes.join(', '), w: limit('w'), r: limit('r') }
}

/** A change that a slider could make has the effect of that slider. */
function applySystem(old: QuorumConfig, system: QuorumSystem): void {
  const { n, w, r, votes } = system
  const changed = { ...(w !== Math.min(old.w, n) && { w }), ...(r !== Math.min(old.r, n) && { r }) }
  const hasOtherQuorums = Object.keys(changed).length > 0
  if (votes || old.votes || (n !== old.n && hasOtherQuorums))
    editQuorumScenario('the system', (scenario) => quorumSystem.applyToScenario(scenario, system))
  else if (n !== old.n) editQuorumSizes({ n })
  else if (hasOtherQuorums) editQuorumSizes(changed)
}
