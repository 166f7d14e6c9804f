import { range } from 'd3-array'
import { createRecord } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { QuorumConfig, QuorumScenario } from '../../../protocols/quorum/config.ts'
import { withQuorumConfig } from '../../../protocols/quorum/scenarioEdits.ts'
import { createConfigInputPropsFactory } from '../../../store/session/editConfig.ts'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { SecondarySettings } from '../../../ui/controls/SecondarySettings.tsx'
import { rerunWithQuorumConfig } from '../actions/editSizes.ts'
import { editQuorumScenario } from '../typedRun.ts'

const READS = {
  none: 'Off',
  asyncRepair: 'After the read returns',
  blockingRepair: 'Before the read returns',
  writeBack: 'Always write back',
} as const
const VERSIONS = { timestamp: 'Timestamps', vectorClock: 'Vector clocks' } as const
const QUORUMS = {
  strict: 'Strict quorum',
  hints: 'Strict + hinted handoff',
  sloppy: 'Sloppy quorum',
  handoff: 'Sloppy + hinted handoff',
} as const
const UNREACHABLE = { refuse: 'Fail (consistent)', answerLocal: 'Respond (available)' } as const
const SCHEMES = { quorum: 'Quorum consensus', leader: 'Single leader', everyone: 'Unordered writes' } as const

/** Weighted voting works only with strict quorums, so a scenario with votes offers fewer options. */
const SCHEMES_WITH_VOTES = { quorum: SCHEMES.quorum } as typeof SCHEMES
const QUORUMS_WITH_VOTES = { strict: QUORUMS.strict, hints: QUORUMS.hints } as typeof QUORUMS

/** The fixed values of these policies in the schemes without quorums. Only the quorum scheme allows other values. */
const NON_QUORUM_POLICIES = {
  read: 'none',
  versions: 'timestamp',
  sloppy: false,
  hintedHandoff: false,
  unreachable: 'refuse',
} as const satisfies Partial<QuorumConfig>

/** A leader serves every read, so with that scheme the reads no longer name their replicas. */
function withScheme(old: QuorumScenario, scheme: QuorumConfig['scheme']): QuorumScenario {
  const isLeader = scheme === 'leader'
  const actions = old.actions.map((action) => {
    if (!isLeader || action.do !== 'get') return action
    const { from: _, ...rest } = action
    return rest
  })
  const policies = { ...(scheme !== 'quorum' && NON_QUORUM_POLICIES), ...(!isLeader && { ackAfter: 0 }) }
  return withQuorumConfig({ ...old, actions }, { scheme, ...policies })
}

/** Form fields for the policies of a quorum scenario. A change reruns the scenario immediately. */
export function QuorumPolicyFields({ config }: { config: QuorumConfig }) {
  const { scheme, sloppy, hintedHandoff, votes } = config
  const bind = createConfigInputPropsFactory(config, rerunWithQuorumConfig)
  return (
    <>
      <SecondarySettings>
        <LabeledSelect
          label="Replication"
          options={votes ? SCHEMES_WITH_VOTES : SCHEMES}
          value={scheme}
          onChange={(chosen) => editQuorumScenario('the replication scheme', (old) => withScheme(old, chosen))}
        />
        {scheme === 'quorum' && (
          <>
            <LabeledSelect label="Versions" options={VERSIONS} {...bind('versions', 'the kind of versions')} />
            <LabeledSelect label="Read repair" options={READS} {...bind('read', 'the read repair policy')} />
            <LabeledSelect
              label="Quorum type"
              options={votes ? QUORUMS_WITH_VOTES : QUORUMS}
              value={sloppy ? (hintedHandoff ? 'handoff' : 'sloppy') : hintedHandoff ? 'hints' : 'strict'}
              onChange={(chosen) =>
                rerunWithQuorumConfig('the quorum type', {
                  sloppy: chosen === 'sloppy' || chosen === 'handoff',
                  hintedHandoff: chosen === 'hints' || chosen === 'handoff',
                })
              }
            />
            <LabeledSelect
              label="Without a quorum"
              options={UNREACHABLE}
              {...bind('unreachable', 'the behavior without a quorum')}
            />
          </>
        )}
      </SecondarySettings>
      {scheme === 'leader' && (
        <LabeledSelect
          label="Leader replies"
          options={{ 0: 'Immediately', ...afterFollowers(config.n) }}
          value={String(config.ackAfter)}
          onChange={(chosen) => rerunWithQuorumConfig('the number of follower acks', { ackAfter: Number(chosen) })}
        />
      )}
    </>
  )
}

/** Returns an option such as "After 1 follower ack" for each possible number of followers. */
function afterFollowers(n: number): Record<string, string> {
  return createRecord(range(1, n), (count) => `After ${formatCount(count, 'follower ack')}`)
}
