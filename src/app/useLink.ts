import { useEffect } from 'react'
import type { Lab } from '../labs/lab.ts'
import { formatStepNumber } from '../scene/stepNumber.ts'
import { formatLink } from '../store/link.ts'
import { useNotices } from '../store/notices.ts'
import type { Opened } from '../store/opened.ts'
import { useSession } from '../store/session.ts'
import { paceForLink } from '../store/steppingMode.ts'
import { type Page, useView } from '../store/view.ts'
import { LinkSync } from './LinkSync.ts'
import { openPath, setLinkFlush } from './openPath.ts'

let sync: LinkSync | undefined

/** Opens what the address says, and keeps it saying what the page shows. Once a page, in its outermost part. */
export function useLink(labs: readonly Lab[]): void {
  useEffect(() => {
    const started = new LinkSync(labs)
    sync = started
    setLinkFlush(() => started.flush())
    started.start()
    return () => {
      started.stop()
      sync = undefined
      setLinkFlush(undefined)
    }
  }, [labs])
}

export const openBuiltIn = (lab: string, name: string): void => openPath(`/${lab}/${name}`)

/** Opens a page of a lab. `rest` is the state that the page keeps in the URL. */
export const openPage = (lab: string, id: string, rest = ''): void =>
  openPath(`/${lab}/${id}${rest === '' ? '' : `/${rest}`}`)

/** Keeps in the address what the page of a lab shows, without an entry of its own in the history. */
export function keepInAddress(lab: string, id: string, rest: string): void {
  sync?.keepPage(lab, id, rest)
}

/** The whole address of the place that is shown; undefined when nothing is, or when it is too large. */
export function currentLink(): string | undefined {
  const { page, lens } = useView.getState()
  const { opened } = useSession.getState()
  const path = page === undefined ? opened && formatLink(opened, lens?.id, paceForLink(opened)) : pathOf(page)
  return path === undefined ? undefined : linkTo(path)
}

function pathOf(page: Page): string {
  if (page.kind === 'lab') return ['', page.lab, page.id, ...(page.rest === '' ? [] : [page.rest])].join('/')
  return page.kind === 'home' ? '/' : `/${page.id}`
}

/** The whole address of a place, and never that of a frame in another page. */
export function linkTo(path: string): string {
  const page = new URL(location.href)
  page.hash = ''
  page.searchParams.delete('embed')
  return `${page.href}#${path}`
}

/** Whether nobody else gets to an address. */
export function isOfThisMachine(link: string): boolean {
  const { protocol, hostname } = new URL(link)
  return protocol === 'file:' || /^(?:localhost|127\..*|\[::1\])$/.test(hostname)
}

/** Puts the address of the place that is shown on the clipboard, and says so. */
export const copyLink = () => copyPlace('link', (link) => link)

/** Puts an element on the clipboard that shows the same place in another page, and says so. */
export const copyEmbedCode = () => copyPlace('embed code', embedCode)

function embedCode(link: string, { scenario }: Opened): string {
  const address = link.replace(/(\?[^#]*)?#/, (_, query) => `${query ? `${query}&` : '?'}embed#`)
  const [src, title] = [address, `Clusterscope: ${scenario.title}`].map((text) =>
    text.replaceAll('&', '&amp;').replaceAll('"', '&quot;'),
  )
  return `<iframe src="${src}" title="${title}" width="800" height="500" style="border: 0"></iframe>`
}

async function copyPlace(what: string, textOf: (link: string, opened: Opened) => string): Promise<void> {
  const { show } = useNotices.getState()
  const { opened } = useSession.getState()
  const link = currentLink()
  if (opened === undefined) return
  if (link === undefined) {
    show({
      kind: 'error',
      title: 'This scenario is too large for a link',
      lines: ['Save the scenario as a file and share the file instead.'],
    })
    return
  }
  await copy(
    what,
    textOf(link, opened),
    `${opened.scenario.title || 'this scenario'} at step ${formatStepNumber(opened.recording, opened.cursor)}`,
  )
}

/** The same for a page that is no run; `opens` says what it shows. */
export const copyPageLink = (opens: string) => copy('link', currentLink() ?? location.href, opens)

async function copy(what: string, text: string, opens: string): Promise<void> {
  const { show } = useNotices.getState()
  try {
    await navigator.clipboard.writeText(text)
    show({
      kind: 'info',
      title: `Copied the ${what}`,
      lines: [
        `It opens ${opens}.`,
        ...(isOfThisMachine(location.href) ? ['The link works only on this computer.'] : []),
      ],
    })
  } catch {
    show({
      kind: 'error',
      title: 'The browser blocked access to the clipboard',
      lines: [`Select the ${what} below and copy it:`, text],
    })
  }
}
