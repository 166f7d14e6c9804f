import { useState } from 'react'
import { findByName } from '../../../engine/text/collections.ts'
import { parsePastedNumber } from '../../../engine/text/pastedNumber.ts'
import { ACCEPTED_UNITS_BY_RESOURCE } from '../../../page-models/mesos/drf-exercise/drfInput.ts'
import { type ResourceKind, resourceAmount, resourceKindsOf, sumResources } from '../../../protocols/mesos/resources.ts'
import type { MesosConfig } from '../../../protocols/mesos/scenario/config.ts'
import { toAgentSpecs } from '../../../protocols/mesos/scenario/specs.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice } from '../../../store/notices.ts'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { editMesosConfig } from '../typedRun.ts'
import { withAgentCapacity } from './resizeCluster.ts'
import styles from './settingFields.module.css'

/** The value of the menu option "all agents". It cannot be mistaken for an agent, whose name starts with a letter. */
const ALL_AGENTS = '*'

const LABELS: Readonly<Record<ResourceKind, string>> = {
  cpus: 'CPUs per agent',
  mem_gb: 'Memory per agent (GB)',
  gpus: 'GPUs per agent',
  net_mbps: 'Network per agent (Mb/s)',
}

/** Edits the resources of one agent or of all agents. A change runs the scenario again. */
export function AgentResourceControls({ config }: { config: MesosConfig }) {
  const [chosen, choose] = useState(ALL_AGENTS)
  const agents = toAgentSpecs(config.agents)
  if (agents.length === 0) return null
  const agent = findByName(agents, chosen)
  const edited = agent === undefined ? agents : [agent]
  return (
    <>
      {agents.length > 1 && (
        <LabeledSelect
          label="Edit the resources of"
          options={{ [ALL_AGENTS]: 'all agents', ...Object.fromEntries(agents.map(({ name }) => [name, name])) }}
          value={agent?.name ?? ALL_AGENTS}
          onChange={choose}
        />
      )}
      {resourceKindsOf(sumResources(agents)).map((kind) => {
        const amounts = new Set(edited.map((resources) => resourceAmount(resources, kind)))
        return (
          <AmountField
            key={kind}
            kind={kind}
            amount={amounts.size === 1 ? [...amounts][0] : undefined}
            onChange={(amount) =>
              editMesosConfig('the agents’ resources', (old) => withAgentCapacity(old, agent?.name, kind, amount))
            }
          />
        )
      })}
    </>
  )
}

interface AmountFieldProps {
  kind: ResourceKind
  /** Undefined if the agents have different amounts. */
  amount: number | undefined
  onChange(amount: number): void
}

/**
 * Applies its value on Enter or when it loses the focus, so that typing "16" does not first run the scenario with 1.
 */
function AmountField({ kind, amount, onChange }: AmountFieldProps) {
  const [draft, setDraft] = useState<string>()
  const apply = () => {
    const parsed = draft ? parsePastedNumber(draft, ACCEPTED_UNITS_BY_RESOURCE[kind]) : undefined
    setDraft(undefined)
    if (parsed?.ok === false)
      showErrorNotice(`Could not change “${LABELS[kind]}”`, [parsed.error], NOTICE_UNTIL_PAGE_CHANGES)
    else if (parsed !== undefined && parsed.value !== amount) onChange(parsed.value)
  }
  return (
    <label className={styles.amount}>
      {LABELS[kind]}
      <input
        type="text"
        inputMode="decimal"
        placeholder="varies"
        value={draft ?? amount ?? ''}
        onChange={({ target }) => setDraft(target.value)}
        onBlur={apply}
        onKeyDown={({ key }) => key === 'Enter' && apply()}
      />
    </label>
  )
}
