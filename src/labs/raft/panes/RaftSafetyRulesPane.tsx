import { findById } from '../../../engine/text/collections.ts'
import { setPseudocodeLineVariant } from '../../../features/model-check/codeMutations.ts'
import { useModelCheckStore } from '../../../features/model-check/modelCheckStore.ts'
import { scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { getPseudocodeLineVariant } from '../../../ui/panes/lineVariant.ts'
import { useRaftRun } from '../typedRun.ts'
import styles from './panes.module.css'

const RULES = [
  { line: 'vote.once', label: 'Vote at most once per term', invariant: 'ElectionSafety' },
  { line: 'vote.complete', label: 'Vote only for up-to-date candidates', invariant: 'LeaderCompleteness' },
  { line: 'commit.ownTerm', label: 'Commit only current-term entries', invariant: 'LeaderCompleteness' },
] as const

/**
 * Lists the pseudocode lines that Raft's safety depends on, each with a checkbox that disables it. The user can then
 * disable a line even while the code pane shows another procedure.
 */
export function RaftSafetyRulesPane() {
  const opened = useRaftRun()
  if (opened === undefined) return null
  const lines = opened.listing.flatMap((procedure) => procedure.lines)
  const rules = RULES.map((rule) => {
    const text = findById(lines, rule.line)?.text ?? rule.label
    const isEnabled = getPseudocodeLineVariant(scenarioOfCurrentBranch(opened), rule.line) === 'own'
    return {
      ...rule,
      text,
      isEnabled,
      toggle: () => setPseudocodeLineVariant(rule.line, text, isEnabled ? 'out' : 'own'),
    }
  })
  const checkWithout = (disabledLine: string, property: string) => {
    const { startCheck, close } = useModelCheckStore.getState()
    close()
    // Disable the chosen rule and enable all others. Otherwise another disabled rule could be the cause of the
    // counterexample.
    for (const { line, isEnabled, toggle } of rules) if (isEnabled === (line === disabledLine)) toggle()
    startCheck(property)
  }
  return (
    <section className={styles.pane} aria-label="Safety rules">
      <h2>Safety rules</h2>
      <p>Disable a rule, or let the model checker search for a violation without that rule.</p>
      {rules.map(({ line, label, invariant, text, isEnabled, toggle }) => (
        <div key={line} className={styles.rule}>
          <label title={text}>
            <input type="checkbox" checked={isEnabled} onChange={toggle} />
            <span>{label}</span>
          </label>
          <Button
            aria-label={`Can this break? Check without the rule “${label}”`}
            title="Disable only this rule and search for the shortest counterexample"
            onClick={() => checkWithout(line, invariant)}
          >
            Can this break?
          </Button>
        </div>
      ))}
    </section>
  )
}
