import { sentenceToText } from '../../engine/kernel/role.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { useStepNumberFormatter } from '../../ui/hooks/useStepNumberFormatter.ts'
import { StaticNarration } from '../../ui/narration/Narration.tsx'
import type { CausalLink } from './causalChain.ts'
import styles from './WhyPanel.module.css'
import { askWhy, visitCausalStep } from './whyStore.ts'

/**
 * Shows one step of a causal chain. Clicking its number moves to the step, and its "Why?" button shows the step's own
 * causes.
 */
export function CausalLinkRow({ link, isShown, isAsked }: { link: CausalLink; isShown: boolean; isAsked: boolean }) {
  const { step, kind, relation, sentence, lineResults, counterfactual } = link
  const number = useStepNumberFormatter()(step)
  return (
    <li data-link={kind}>
      <button
        type="button"
        className={styles.number}
        aria-label={`Show step ${number}`}
        title={`Show step ${number}`}
        aria-current={isShown ? 'step' : undefined}
        onClick={() => visitCausalStep(step)}
      >
        {number}
      </button>
      <div className={styles.how}>
        <span>{relation || 'The step that you asked about'}</span>
        {!isAsked && (
          <Button weight="quiet" aria-label={`Why? Step ${number}`} onClick={() => askWhy({ step })}>
            Why?
          </Button>
        )}
      </div>
      <div className={styles.told}>
        <StaticNarration sentence={sentence} toneOf={() => 'plain'} />
        {lineResults?.map(({ line, result }, i) => (
          <p key={i} className={styles.found}>
            <span>{line}</span> <b>{result}</b>
          </p>
        ))}
        {counterfactual && <p className={styles.otherwise}>{sentenceToText(counterfactual)}</p>}
      </div>
    </li>
  )
}
