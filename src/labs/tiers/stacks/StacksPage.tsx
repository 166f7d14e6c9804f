import buttons from '../../../ui/Button.module.css'
import { Button } from '../../../ui/Button.tsx'
import { CalculatorPage, CalculatorSection } from '../../../ui/sheet/Sheet.tsx'
import { useUrlErrorNotice } from '../../../ui/useAddressFaults.ts'
import { useUrlState } from '../../../ui/useAddressState.ts'
import type { PageProps } from '../../lab.ts'
import { formatPlace, readAddress, readPlace } from './address.ts'
import { PARTS, type Part } from './parts.ts'
import { counterpartsOf, needsOf, standsOn } from './relations.ts'
import styles from './Stacks.module.css'
import { Legend, StacksFigure } from './StacksFigure.tsx'
import { StacksTables } from './StacksTables.tsx'
import { listText, needsText, sentenceOf } from './words.ts'

/**
 * Big data stacks (S2). Shows each component's purpose, its dependencies, and the components that stop working without
 * it.
 */
export function StacksPage({ urlState, saveUrlState }: PageProps) {
  const [place, change] = useUrlState(urlState, saveUrlState, readPlace, formatPlace)
  useUrlErrorNotice(urlState, readAddress)
  const { part, without } = place
  const isGone = without.includes(part)
  const leaveOut = (parts: readonly Part[]) => change((old) => ({ ...old, without: parts }))
  return (
    <CalculatorPage
      title="Software stacks"
      sentence={sentenceOf(place)}
      figure={() => <StacksFigure place={place} onChoose={(to) => change((old) => ({ ...old, part: to }))} />}
      table={<StacksTables place={place} />}
      tools={
        <>
          <div className={styles.actions}>
            <Button onClick={() => leaveOut(isGone ? without.filter((one) => one !== part) : [...without, part])}>
              {isGone ? 'Restore component' : 'Remove component'}
            </Button>
            {part.labLink && (
              <a className={`${buttons.button} ${buttons.solid} ${styles.way}`} href={`#/${part.labLink.path}`}>
                {part.labLink.words}
              </a>
            )}
            <a className={`${buttons.button} ${styles.way}`} href="#/stack/stack-word-count/0">
              Run a whole stack
            </a>
            {without.some((one) => one !== part) && (
              <Button weight="quiet" onClick={() => leaveOut([])}>
                Reset
              </Button>
            )}
          </div>
          <Legend />
        </>
      }
      footer={
        <>
          <CalculatorSection title={`${part.name} depends on`}>
            <p>{needsText(needsOf(part)) || 'No other component'}.</p>
          </CalculatorSection>
          <CalculatorSection title="Components that depend on it">
            <p>{listText(PARTS.filter((one) => standsOn(one, part))) || 'None; applications use it directly'}.</p>
          </CalculatorSection>
          <CalculatorSection title="Equivalent components">
            <p>{listText(counterpartsOf(part)) || 'None in the other stack'}.</p>
          </CalculatorSection>
          <CalculatorSection title="Source">
            <p>
              The components and layers come from slides 41 to 46 (2017). The dependencies are simplified and apply only
              within these stacks: Spark, Storm and Impala can also run without Yarn or Mesos.
            </p>
          </CalculatorSection>
        </>
      }
    />
  )
}
