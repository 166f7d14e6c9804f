import type { ReactNode } from 'react'
import type { LabViews } from '../../labs/lab.ts'
import type { StackLayerView } from '../../store/layerLens.ts'
import { deriveReadOnlyStore } from '../../store/runStore.ts'
import { mainSession, SessionStoreContext } from '../../store/session/session.ts'
import { mainView, ViewStoreContext } from '../../store/view.ts'
import { InvariantsPane } from '../../ui/invariants/InvariantsPane.tsx'
import { SharedLabViewsContext } from '../../ui/narration/useNodeChipStyle.ts'

/**
 * Creates the UI components for showing one layer of a run that combines several systems, such as only its HDFS layer.
 *
 * Also returns `WholeRunScope`, a wrapper whose children see the whole run. The invariants and the parameters need this
 * wrapper.
 */
export function createProtocolLayerViews(lens: StackLayerView, layerLabViews: LabViews, wholeRunViews: LabViews) {
  const source = { ...wholeRunViews, glossary: { ...wholeRunViews.glossary, ...layerLabViews.glossary } }
  const withInvariantsOfLayer = { ...source, hiddenProperties: () => lens.hidden }
  const wholeRunView = deriveReadOnlyStore(mainView, (view) =>
    view.selected === undefined ? view : { ...view, selected: lens.part.toGlobal(view.selected) },
  )

  function Whole({ children }: { children: ReactNode }) {
    return (
      <SessionStoreContext value={mainSession}>
        <ViewStoreContext value={wholeRunView}>
          <SharedLabViewsContext value={source}>{children}</SharedLabViewsContext>
        </ViewStoreContext>
      </SessionStoreContext>
    )
  }

  const views: LabViews = {
    ...layerLabViews,
    QuickSettings: undefined,
    formatViolation: undefined,
    findLanes: undefined,
    hiddenProperties: () => lens.hidden,
    // A lab's beliefs depend on its own settings, which the recording of a layer does not have.
    beliefs: undefined,
    Parameters: () => (
      <Whole>
        <wholeRunViews.Parameters />
      </Whole>
    ),
    panes: [
      ...layerLabViews.panes.filter(({ id }) => lens.panes.includes(id)),
      {
        id: 'Checks',
        label: 'Invariants',
        showsInPresenterMode: true,
        Content: () => (
          <Whole>
            <SharedLabViewsContext value={withInvariantsOfLayer}>
              <InvariantsPane />
            </SharedLabViewsContext>
          </Whole>
        ),
      },
    ],
  }
  return { views, WholeRunScope: Whole }
}
