import type { ComponentType } from 'react'
import type { LabPageEntry, LabPageProps, LabWithContents } from '../../labs/lab.ts'
import { findOwnValuesPage } from '../../problems/ownValuesPages.ts'

type LabPage = ComponentType<LabPageProps>

const loadedPages = new Map<LabPageEntry, LabPage>()

/** A page without a component of its own is a problem with own values, or else a comparison of two runs. */
async function loadSharedPage(lab: LabWithContents, { id }: LabPageEntry): Promise<LabPage> {
  const page = findOwnValuesPage(`${lab.id}/${id}`)
  return page
    ? (await import('../practice/own-values/OwnValuesPage.tsx')).loadOwnValuesPage(page, lab)
    : (await import('../compare/CompareRunsPage.tsx')).CompareRunsPage
}

/** Loads the component of a page that is not a run. `findLoadedLabPage` then returns it at once. */
export async function loadLabPage(lab: LabWithContents, entry: LabPageEntry): Promise<LabPage> {
  const loaded = loadedPages.get(entry) ?? (await (entry.load?.() ?? loadSharedPage(lab, entry)))
  // Two loads may overlap, and a second component would lose the state of the first.
  const Page = loadedPages.get(entry) ?? loaded
  loadedPages.set(entry, Page)
  return Page
}

export const findLoadedLabPage = (entry: LabPageEntry): LabPage | undefined => loadedPages.get(entry)
