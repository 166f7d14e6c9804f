import type { CustomFact } from '../../../protocols/custom/facts.ts'
import { useIsNodeSelected } from '../../../store/view.ts'
import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import { usePageBox } from '../../../ui/page/pageBox.ts'
import { EmptyInspector, InspectorField, NodeInspector } from '../../../ui/panes/NodeInspector.tsx'
import { buildCustomProtocolNodeMenu } from '../components/nodeMenu.ts'
import { formatNodeCardTimers } from '../model/nodeCards.ts'
import { useCustomProtocolViewModel } from '../model/useCustomProtocolViewModel.ts'
import styles from './panes.module.css'
import { UntruncatedFieldValue } from './UntruncatedFieldValue.tsx'

/** The whole state of the selected node, including the values that its card shortens. */
export function CustomProtocolStatePane() {
  const model = useCustomProtocolViewModel()
  const selected = useSelectedNode()
  const isChosen = useIsNodeSelected()
  // In a wide box, the fields would repeat the node's card and take space from the code, so they appear only after
  // the user selects a node.
  const showsFields = usePageBox(({ width }) => width < 900) || isChosen
  if (model === undefined) return null
  const card = model.cards.find(({ node }) => node === selected)
  if (card === undefined) return <EmptyInspector hint="Select a node to see its state." />
  const { node, facts = [] } = model.frame.last ?? {}
  const logged = (facts as readonly CustomFact[])
    .flatMap((fact) => (fact.kind === 'handlerRan' ? fact.effects : []))
    .flatMap((effect) => (effect.kind === 'log' ? effect.text : []))
  return (
    <div className={styles.state}>
      {logged.length > 0 && (
        <figure className={styles.console} data-console>
          <figcaption>Console output of {node} in this step</figcaption>
          <pre>{logged.join('\n')}</pre>
        </figure>
      )}
      <NodeInspector
        address={card.node}
        statusText={card.downtime || (card.status?.[0] ?? '')}
        actions={buildCustomProtocolNodeMenu(card.node, model).slice(-1)}
      >
        {(showsFields || card.fields[0]?.isWorded) &&
          card.rawFields.map((field) => (
            <InspectorField key={field.name} title={field.name} name={field.name} wraps>
              <UntruncatedFieldValue field={field} />
              {field.isDurable && <small>durable</small>}
            </InspectorField>
          ))}
        {showsFields && card.timers.length > 0 && (
          <>
            <dt>Timers</dt>
            <dd>{formatNodeCardTimers(card.timers)}</dd>
          </>
        )}
      </NodeInspector>
    </div>
  )
}
