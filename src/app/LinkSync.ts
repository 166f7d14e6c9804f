import type { Scenario } from '../engine/scenario/scenario.ts'
import type { Lab } from '../labs/lab.ts'
import { type Deed, lastDeed } from '../store/deeds.ts'
import { formatLink, MAX_LINK } from '../store/link.ts'
import { mendPath } from '../store/mendPath.ts'
import { useNotices } from '../store/notices.ts'
import type { Opened } from '../store/opened.ts'
import { usePlayer } from '../store/player.ts'
import { useSession } from '../store/session.ts'
import { paceForLink } from '../store/steppingMode.ts'
import { type Page, useView } from '../store/view.ts'
import { askFor } from './asked.ts'
import { listLab } from './labParts.ts'
import { loadTarget } from './linkTarget.ts'
import { stopMotion } from './openScenario.ts'
import { showTarget } from './showTarget.ts'

/** Browsers refuse to write the address more often than about a hundred times in ten to thirty seconds. */
const WRITE_EVERY_ms = 300

/** The path of the home page. */
const HOME = '/'
/** The paths of the lectures. */
const LECTURE = /^\/(lecture-[12])$/

/**
 * Keeps the address of the page and the session in step, both ways. The address names the place: moving
 * within a run rewrites it, opening another scenario or branch adds to the history, so that Back returns.
 */
export class LinkSync {
  readonly #labs: readonly Lab[]
  #stop: () => void = () => {}
  /** The path in the address bar, as last written or opened; a good one. */
  #written: string | undefined
  /** What `#written`, or the write that is waiting, names. */
  #shown: Opened | undefined
  /** The layer of it that is zoomed into. */
  #layer: string | undefined
  #waiting: ReturnType<typeof setTimeout> | undefined
  /** Counts what was asked for, so that a slow answer does not replace a later one. */
  #turn = 0
  #loading = false
  /** Set while this opens something itself. */
  #muted = false
  #warned: Scenario | undefined
  /** The scenario on screen that is too large for a link, and the path that stands for it. */
  #unlinked: { readonly path: string; readonly scenario: Scenario } | undefined
  /** What the address said when it was opened last. */
  #wanted: string | undefined
  /** What was done last by hand when the address was written last. */
  #deed: Deed | undefined

  constructor(labs: readonly Lab[]) {
    this.#labs = labs
  }

  start(): void {
    const navigated = () => {
      const path = pathInAddress()
      // Going back is told twice, by both events.
      // While a link is loading, `#written` is the place before it, to which Back may return.
      if (path === (this.#loading ? this.#wanted : this.#written)) return
      void this.#open(path)
    }
    const flush = () => this.flush()
    window.addEventListener('popstate', navigated)
    window.addEventListener('hashchange', navigated)
    window.addEventListener('pagehide', flush)
    const unsubscribe = [
      useSession.subscribe(({ opened }, before) => {
        if (opened?.scenario !== before.opened?.scenario) useNotices.getState().leavePlace()
        if (opened?.tree !== before.opened?.tree || opened?.cursor !== before.opened?.cursor) {
          useNotices.getState().leaveStep()
        }
        this.#follow(opened)
      }),
      usePlayer.subscribe(({ pace }, before) => {
        if (pace !== before.pace && !this.#loading && useView.getState().page === undefined) this.#writeSoon()
      }),
      useView.subscribe(({ page, lens }, before) => {
        if (lens !== before.lens) this.#followZoom(lens?.id)
        if (nameOf(page) !== nameOf(before.page)) useNotices.getState().leavePlace()
      }),
    ]
    this.#stop = () => {
      window.removeEventListener('popstate', navigated)
      window.removeEventListener('hashchange', navigated)
      window.removeEventListener('pagehide', flush)
      for (const end of unsubscribe) end()
    }
    void this.#open(pathInAddress())
  }

  stop(): void {
    this.#turn++
    this.#stop()
    clearTimeout(this.#waiting)
  }

  /** Writes the current place into the address at once. */
  flush(): void {
    if (this.#waiting === undefined) return
    clearTimeout(this.#waiting)
    this.#waiting = undefined
    if (this.#shown !== undefined && !this.#isLeft()) this.#write('replace', this.#shown)
  }

  /** Whether somebody has gone elsewhere, of which the browser has not told yet: that address is not written over. */
  #isLeft(): boolean {
    return this.#written !== undefined && pathInAddress() !== this.#written
  }

  // ---- From the address to the session

  /** A scenario that is still being loaded in another way comes too late. */
  #open(found: string): Promise<void> {
    return askFor(() => this.#openPath(found))
  }

  async #openPath(found: string): Promise<void> {
    const turn = ++this.#turn
    this.#wanted = found
    clearTimeout(this.#waiting)
    this.#waiting = undefined
    const path = found.length > MAX_LINK ? found : mendPath(found)
    if (path === HOME) return this.#openHome()
    const lecture = LECTURE.exec(path)?.[1]
    if (lecture !== undefined) return this.#openPage({ kind: 'lecture', id: lecture }, path)
    if (this.#comesBack(path)) return
    this.#loading = true
    const page = await this.#pageOf(path)
    if (turn !== this.#turn) return
    if (page !== undefined) return this.#openPage(page, path)
    const target = await loadTarget(path, this.#labs)
    if (turn !== this.#turn) return
    const shown = 'title' in target ? target : await showTarget(target, (show) => this.#showing(turn, show))
    if (turn !== this.#turn) return
    this.#loading = false
    const { opened } = useSession.getState()
    // Without anything to keep, the first scenario or the home page is better than an empty page.
    const first = this.#firstPath(path)
    if (opened === undefined) await this.#open(path === first ? HOME : first)
    else if ('title' in shown && useView.getState().page?.kind === 'home') this.#openHome()
    if ('title' in shown) {
      const { title, lines, canRetry } = shown
      const action = canRetry ? { label: 'Try again', run: () => void this.#open(path) } : undefined
      useNotices.getState().show({ kind: 'error', ofPlace: true, title, lines, action })
    }
    if (opened === undefined || useView.getState().page !== undefined) return
    this.#shown = opened
    // The address says what is shown: the last step for one that does not exist, the place that was kept. A step that
    // has another number now keeps its address until somebody moves: it still leads there.
    if ('title' in shown || !shown.hasMoved) this.#write('replace', opened)
    else this.#replace(path)
  }

  /** Lets a link change what is shown, unless something else was asked for since. */
  #showing(turn: number, show: () => void): boolean {
    if (turn !== this.#turn) return false
    this.#muted = true
    show()
    this.#muted = false
    this.#shown = useSession.getState().opened
    return true
  }

  #openHome(): void {
    this.#openPage({ kind: 'home' }, HOME)
  }

  /** What is open stays open behind the page. */
  #openPage(page: Page, path: string): void {
    this.#loading = false
    stopMotion()
    useView.getState().showPage(page)
    this.#replace(path)
  }

  /** Puts a path into the address that says the same as what was found there. */
  #replace(path: string): void {
    if (path !== pathInAddress()) history.replaceState(null, '', `#${path}`)
    this.#written = pathInAddress()
  }

  /** The page of a lab that a path names: `/LAB/PAGE/…`. */
  async #pageOf(path: string): Promise<Page | undefined> {
    if (path.length > MAX_LINK) return undefined
    const [, lab = '', id = '', ...rest] = path.split('/')
    const named = this.#labs.find((one) => one.id === lab)
    // What cannot be loaded is said by who loads the rest of the lab.
    const contents = named && (await listLab(named).catch(() => undefined))
    return contents?.pages.some((page) => page.id === id) ? { kind: 'lab', lab, id, rest: rest.join('/') } : undefined
  }

  /** Writes what the page of a lab shows into the address; nothing where another page is shown by now. */
  keepPage(lab: string, id: string, rest: string): void {
    const { page } = useView.getState()
    if (page?.kind !== 'lab' || page.lab !== lab || page.id !== id || page.rest === rest) return
    if (this.#isLeft()) return
    const path = `/${lab}/${id}${rest === '' ? '' : `/${rest}`}`
    useView.getState().showPage({ ...page, rest })
    this.#replace(path)
  }

  /** Whether the path is that of the scenario behind a page, which has no link of its own. */
  #comesBack(path: string): boolean {
    const { opened } = useSession.getState()
    if (opened === undefined || path !== this.#unlinked?.path) return false
    if (opened.scenario !== this.#unlinked.scenario) return false
    this.#shown = opened
    this.#written = path
    this.#loading = false
    useView.getState().showPage(undefined)
    return true
  }

  /** The lab that a bad link names, if it names one; else the home page. */
  #firstPath(path: string): string {
    const named = path.split('/')[1]
    return this.#labs.some(({ id }) => id === named) ? `/${named}` : HOME
  }

  // ---- From the session to the address

  #follow(opened: Opened | undefined): void {
    if (opened === undefined || this.#muted) return
    const before = this.#shown
    const isOther =
      before === undefined ||
      opened.scenario !== before.scenario ||
      opened.tree !== before.tree ||
      opened.branch !== before.branch
    if (this.#loading) {
      // Something else was opened while a link was loading: that is what the user wants now.
      if (!isOther) return
      this.#turn++
      this.#loading = false
    }
    if (isOther) {
      this.flush()
      this.#shown = opened
      const isFirst = before === undefined && this.#written !== HOME
      this.#write(isFirst || this.#isStillEditing() ? 'replace' : 'push', opened)
    } else {
      this.#shown = opened
      // The end of a recording can add key steps, which changes whether the link must name its mode.
      const hasEnded = before.recordingOn && !opened.recordingOn
      const isBehindPage = useView.getState().page !== undefined
      if (!isBehindPage && (opened.cursor !== before.cursor || hasEnded)) this.#writeSoon()
    }
  }

  #writeSoon(): void {
    this.#waiting ??= setTimeout(() => this.flush(), WRITE_EVERY_ms)
  }

  /** Into a layer and out of it are entries of the history. */
  #followZoom(layer: string | undefined): void {
    this.flush()
    this.#layer = layer
    const { opened } = useSession.getState()
    if (opened === undefined || this.#muted || useView.getState().page !== undefined) return
    this.#shown = opened
    this.#write('push', opened)
  }

  /** Edits that follow each other closely, as a slider makes them, are undone as one, and are one entry of the history. */
  #isStillEditing(): boolean {
    const last = lastDeed(useSession.getState().deeds)
    return last !== undefined && last !== this.#deed && last.before === this.#deed?.before
  }

  #write(how: 'push' | 'replace', opened: Opened): void {
    const path = this.#pathOf(opened)
    this.#deed = lastDeed(useSession.getState().deeds)
    try {
      if (how === 'push' && path !== pathInAddress()) history.pushState(null, '', `#${path}`)
      this.#replace(path)
    } catch {
      // The browser holds writes back for a while: the next one carries the place.
      this.#written = pathInAddress()
      this.#waiting ??= setTimeout(() => this.flush(), 10 * WRITE_EVERY_ms)
    }
  }

  #pathOf(opened: Opened): string {
    const path = formatLink(opened, this.#layer, paceForLink(opened))
    if (path !== undefined) return path
    if (this.#warned !== opened.scenario) {
      this.#warned = opened.scenario
      useNotices.getState().show({
        kind: 'info',
        title: 'This scenario is too large for a link',
        lines: ['You will lose it if you reload the page. To keep or share it, save it as a file.'],
      })
    }
    const stands = `/${opened.scenario.lab}`
    this.#unlinked = { path: stands, scenario: opened.scenario }
    return stands
  }
}

function pathInAddress(): string {
  const path = location.hash.slice(1)
  return path === '' ? HOME : path
}

/** A page without what it keeps in the address; undefined for the run. */
function nameOf(page: Page | undefined): string | undefined {
  if (page === undefined || page.kind === 'home') return page?.kind
  return page.kind === 'lab' ? `${page.lab}/${page.id}` : page.id
}
