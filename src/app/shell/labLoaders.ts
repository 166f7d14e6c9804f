import { useEffect, useState } from 'react'
import type { Lab, LabViews, LabWithContents } from '../../labs/lab.ts'
import { COMPARISON_PAGE_ID } from '../../store/compareSide.ts'
import { showLoadErrorNotice } from '../../store/notices.ts'
import { lazyComponent } from '../../ui/lazyComponent.ts'

/** Loads the run page that all labs share. */
export const loadLabRunPage = () => import('../run-page/LabRunPage.tsx')

/** The run page loads with a lab's views, so that it never suspends. React would then delay it by up to 300 ms. */
export const LazyLabPage = lazyComponent(async () => (await loadLabRunPage()).LabRunPage)

/** A part of each lab that is loaded on first use and then cached. */
interface LazyLabResource<Part> {
  readonly loaded: ReadonlyMap<Lab, Part>
  /** Rejects if loading fails. The next call tries again. */
  readonly load: (lab: Lab) => Promise<Part>
}

function createLabResource<Part>(fetchPart: (lab: Lab) => Promise<Part>): LazyLabResource<Part> {
  const loaded = new Map<Lab, Part>()
  const load = async (lab: Lab) => {
    const part = loaded.get(lab) ?? (await fetchPart(lab))
    loaded.set(lab, part)
    return part
  }
  return { loaded, load }
}

const viewsResource = createLabResource<LabViews>(async (lab) => {
  const [loaded, { RUN_PAGE_FEATURES }] = await Promise.all([lab.load(), loadLabRunPage(), LazyLabPage.preload()])
  return { ...loaded, panes: [...RUN_PAGE_FEATURES.flatMap(({ pane }) => pane ?? []), ...loaded.panes] }
})
const COMPARE_PAGE_ENTRY = {
  id: COMPARISON_PAGE_ID,
  title: 'Compare two runs',
  hint: 'Any two scenarios, runs or settings, side by side',
}
const contentsResource = createLabResource<LabWithContents>(async (lab) => {
  const [contents, { default: titles }] = await Promise.all([lab.loadContents(), import('virtual:scenario-titles')])
  const scenarios = contents.scenarios.map((entry) => ({ title: entry.name, ...titles[entry.name], ...entry }))
  return { ...lab, ...contents, scenarios, pages: [...contents.pages, COMPARE_PAGE_ENTRY] }
})

export const loadLabViews = viewsResource.load

/** Loads a lab together with its list of scenarios and pages. */
export const loadLabWithContents = contentsResource.load

export const loadLabsWithContents = (labs: readonly Lab[]): Promise<LabWithContents[]> =>
  Promise.all(labs.map(loadLabWithContents))

/**
 * Returns the UI components of a lab, or undefined until they are loaded. They are usually loaded already, because
 * opening a scenario loads them.
 */
export const useLabViews = (lab: Lab | undefined): LabViews | undefined => useLabResource(viewsResource, lab)

/**
 * Returns a lab with its list of scenarios and pages, or undefined until the list is loaded. It is usually loaded
 * already, because opening a URL loads it.
 */
export const useLabWithContents = (lab: Lab | undefined): LabWithContents | undefined =>
  useLabResource(contentsResource, lab)

function useLabResource<Part>(resource: LazyLabResource<Part>, lab: Lab | undefined): Part | undefined {
  const [, setLoadCount] = useState(0)
  const part = lab && resource.loaded.get(lab)
  useEffect(() => {
    // Opening a URL normally loads the resource in advance. Load it here if the scenario was opened in another way, for
    // example from a dropped file.
    if (lab !== undefined && part === undefined) {
      resource.load(lab).then(
        () => setLoadCount((count) => count + 1),
        () => showLoadErrorNotice(`the topic “${lab.title}”`),
      )
    }
  }, [resource, lab, part])
  return part
}
