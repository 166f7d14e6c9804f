import { typedObjectKeys, withoutItem } from '../../../../engine/text/collections.ts'
import {
  componentDependencies,
  componentDependsOn,
  equivalentComponents,
  getRelationToSelectedComponent,
  type SelectedAndRemovedComponents,
} from '../../../../page-models/tiers/software-stacks/dependencies.ts'
import {
  BIG_DATA_COMPONENTS,
  BIG_DATA_STACK_NAMES,
  type BigDataComponent,
} from '../../../../page-models/tiers/software-stacks/stackComponents.ts'
import { softwareStacksUrlCodec } from '../../../../page-models/tiers/software-stacks/urlState.ts'
import buttons from '../../../../ui/controls/Button.module.css'
import { Button } from '../../../../ui/controls/Button.tsx'
import { CalculatorPage, CalculatorSection } from '../../../../ui/page/CalculatorPage.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import { DataTable } from '../../../../ui/stage/TableView.tsx'
import type { LabPageProps } from '../../../lab.ts'
import styles from './SoftwareStacks.module.css'
import { SoftwareStacksFigure, SoftwareStacksLegend } from './SoftwareStacksFigure.tsx'
import {
  COMPONENT_RELATION_LABELS,
  formatComponentDependencies,
  formatComponentNames,
  formatSoftwareStacksHeadline,
} from './text.ts'

/**
 * The page about big data software stacks. It shows each component's purpose, its dependencies, and the components that
 * stop working without it.
 */
export function SoftwareStacksPage(props: LabPageProps) {
  const [selection, set] = usePageState(props, softwareStacksUrlCodec)
  const { part, without } = selection
  const isRemoved = without.includes(part)
  const setRemoved = (parts: readonly BigDataComponent[]) => set({ without: parts })
  return (
    <CalculatorPage
      title="Software stacks"
      sentence={formatSoftwareStacksHeadline(selection)}
      figure={() => <SoftwareStacksFigure selection={selection} onChoose={(to) => set({ part: to })} />}
      table={<SoftwareStacksTables selection={selection} />}
      tools={
        <>
          <div className={styles.actions}>
            <Button onClick={() => setRemoved(isRemoved ? withoutItem(without, part) : [...without, part])}>
              {isRemoved ? 'Restore component' : 'Remove component'}
            </Button>
            {part.labLink && (
              <a className={`${buttons.button} ${buttons.solid} ${styles.labLink}`} href={`#/${part.labLink.path}`}>
                {part.labLink.words}
              </a>
            )}
            <a className={`${buttons.button} ${styles.labLink}`} href="#/stack/stack-word-count/0">
              Run a whole stack
            </a>
            {without.some((item) => item !== part) && (
              <Button weight="quiet" onClick={() => setRemoved([])}>
                Reset
              </Button>
            )}
          </div>
          <SoftwareStacksLegend />
        </>
      }
      footer={
        <>
          <CalculatorSection title={`${part.name} depends on`}>
            <p>{formatComponentDependencies(componentDependencies(part)) || 'No other component'}.</p>
          </CalculatorSection>
          <CalculatorSection title="Components that depend on it">
            <p>
              {formatComponentNames(BIG_DATA_COMPONENTS.filter((component) => componentDependsOn(component, part))) ||
                'None; applications use it directly'}
              .
            </p>
          </CalculatorSection>
          <CalculatorSection title="Equivalent components">
            <p>{formatComponentNames(equivalentComponents(part)) || 'None in the other stack'}.</p>
            <p className={styles.otherSystems}>
              See also:
              {['Pregel', 'Bigtable', 'YARN', 'MPI'].map((name) => (
                <a key={name} href={`#/custom/custom-${name.toLowerCase()}`}>
                  {name}
                </a>
              ))}
            </p>
          </CalculatorSection>
          <CalculatorSection title="Source">
            <p>
              The components and layers come from the CS162 lecture of 2017. The dependencies are simplified and apply
              only within these stacks: Spark, Storm and Impala can also run without Yarn or Mesos.
            </p>
          </CalculatorSection>
        </>
      }
    />
  )
}

function SoftwareStacksTables({ selection }: { selection: SelectedAndRemovedComponents }) {
  return typedObjectKeys(BIG_DATA_STACK_NAMES).map((stack) => (
    <DataTable
      key={stack}
      caption={BIG_DATA_STACK_NAMES[stack]}
      titles={['Component', 'Layer', 'Purpose', 'Depends on', 'Equivalent', 'Status', 'Lesson']}
      rows={BIG_DATA_COMPONENTS.filter((part) => part.stack === stack).map((part) => {
        const relation = getRelationToSelectedComponent(part, selection)
        const link = part.labLink && <a href={`#/${part.labLink.path}`}>{part.labLink.words}</a>
        return [
          part.isThirdParty ? `${part.name} (third party)` : part.name,
          part.layer,
          part.does,
          formatComponentDependencies(componentDependencies(part)),
          formatComponentNames(equivalentComponents(part)),
          relation && COMPONENT_RELATION_LABELS[relation],
          link,
        ]
      })}
    />
  ))
}
