import type { InlineFormulaImage } from '../export/captureFormulas.ts'
import type { ExportedScreen } from '../export/exportedScreen.ts'

/** A text that has formulas, and the parts that replace it. */
export type TypesetText = readonly [source: string, parts: readonly (string | InlineFormulaImage)[]]

/**
 * The script of an exported lecture. The file contains the source text of this function, so the function must not use
 * any value from outside its body.
 */
export function startExportedLectureViewer(): void {
  const MIN_SWIPE_px = 50
  const MAX_DIGITS = 5
  const find = (id: string, page = document) => page.getElementById(id) as HTMLElement
  const screens: readonly (ExportedScreen<string> & { number: number })[] = JSON.parse(
    find('screens').textContent ?? '',
  )
  const lastNumber = screens.at(-1)?.number ?? 0
  const typesetTexts = new Map(JSON.parse(find('formulas').textContent ?? '') as TypesetText[])
  const parseSvg = (svg: string) => new DOMParser().parseFromString(svg, 'image/svg+xml').documentElement
  const indexInUrl = () => Math.max(0, Math.min(screens.length, Number.parseInt(location.hash.slice(1), 10) || 1) - 1)
  let index = indexInUrl()
  let isBlank = false
  let typed = ''
  let speakerWindow: Window | null = null

  function typeset(text: string): (string | Node)[] {
    return (typesetTexts.get(text) ?? [text]).map((part) => {
      if (typeof part === 'string') return part
      const formula = Object.assign(parseSvg(part.svg), { role: 'img', ariaLabel: part.altText })
      const size = { width: `${part.width}em`, height: `${part.height}em`, verticalAlign: `${-part.depth}em` }
      Object.assign(formula.style, size, { maxWidth: '100%', overflow: 'visible' })
      return formula
    })
  }

  function highlightHeadline({ headline, highlights = [] }: ExportedScreen<string>): (string | Node)[] {
    const parts = highlights.flatMap(([start, end], i) => {
      const mark = document.createElement('mark')
      mark.append(...typeset(headline.slice(start, end)))
      return [...typeset(headline.slice(highlights[i - 1]?.[1] ?? 0, start)), mark]
    })
    return [...parts, ...typeset(headline.slice(highlights.at(-1)?.[1] ?? 0))]
  }

  function describePosition(isSpeaker: boolean): string {
    if (typed === '') return `${screens[index]?.number} of ${lastNumber}${isBlank && isSpeaker ? ' (blank)' : ''}`
    return Number(typed) > lastNumber ? `There is no slide ${typed}` : `Press Enter to go to slide ${typed}`
  }

  function render(page: Document): void {
    const screen = screens[index]
    if (screen === undefined) return
    const write = (id: string, text = '') => find(id, page).replaceChildren(...typeset(text))
    for (const id of ['topic', 'summary', 'question'] as const) write(id, screen[id])
    find('headline', page).replaceChildren(...highlightHeadline(screen))
    const isSpeaker = page !== document
    write('position', describePosition(isSpeaker))
    page.body.toggleAttribute('data-section', !screen.picture && !screen.pageImage)
    page.body.toggleAttribute('data-imported', screen.pageImage !== undefined)
    const picture = find('picture', page)
    picture.replaceChildren()
    picture.ariaLabel = screen.altText ?? ''
    if (screen.picture) picture.append(parseSvg(screen.picture))
    if (screen.pageImage) picture.append(Object.assign(new Image(), { src: screen.pageImage.src, alt: '' }))
    find('blank', page).hidden = isSpeaker || !isBlank
    // The audience's window never contains the notes or the next headline.
    if (!isSpeaker) return
    write('notes', screen.notes ?? 'This slide has no notes.')
    write('upcoming', screens[index + 1]?.headline ?? 'End of the lecture')
  }

  function renderAll(): void {
    render(document)
    if (speakerWindow?.closed === false) render(speakerWindow.document)
  }

  /** Goes to a screen. If the display is blanked, shows the current screen again instead of moving. */
  function goTo(target: number): void {
    if (!isBlank) index = Math.max(0, Math.min(screens.length - 1, target))
    isBlank = false
    renderAll()
    location.replace(`#${index + 1}`)
  }

  const forward = () => goTo(index + 1)
  const back = () => goTo(index - 1)

  function toggleBlank(): void {
    isBlank = !isBlank
    renderAll()
  }

  function toggleFullScreen(): void {
    const change = document.fullscreenElement
      ? document.exitFullscreen()
      : document.documentElement.requestFullscreen?.()
    // The browser refuses full screen if the key was pressed in the speaker's window. The size then does not change.
    change?.catch(() => undefined)
  }

  function openSpeakerWindow(): void {
    if (speakerWindow?.closed !== false) {
      speakerWindow = window.open('', '_blank', 'popup,width=1000,height=800')
      const page = speakerWindow?.document
      if (page === undefined) return
      page.title = `Speaker view · ${document.title}`
      page.documentElement.dataset.speaker = ''
      for (const part of document.querySelectorAll('style, meta[name=viewport]')) page.head.append(part.cloneNode(true))
      for (const part of document.querySelectorAll('body > :not(script, noscript)'))
        page.body.append(part.cloneNode(true))
      find('speaker', page).hidden = false
      listen(page)
      render(page)
    }
    speakerWindow?.focus()
  }

  const keyActions: Readonly<Record<string, () => void>> = {
    arrowright: forward,
    pagedown: forward,
    ' ': forward,
    arrowleft: back,
    pageup: back,
    home: () => goTo(0),
    end: () => goTo(screens.length - 1),
    p: toggleFullScreen,
    f: toggleFullScreen,
    k: toggleBlank,
    s: openSpeakerWindow,
  }

  /** A number followed by Enter opens that screen, and any other key discards it. Returns whether it used the key. */
  function typeScreenNumber(key: string): boolean {
    const isDigit = /^[1-9]\d*$/.test(typed + key)
    // Some keyboards need Shift for their digits.
    if (key === 'Shift' || (!isDigit && typed === '')) return false
    const target = screens.findIndex(({ number }) => number === Number(typed))
    typed = isDigit ? (typed + key).slice(0, MAX_DIGITS) : key === 'Backspace' ? typed.slice(0, -1) : ''
    if (key === 'Enter' && target >= 0) {
      isBlank = false
      goTo(target)
    } else renderAll()
    return isDigit || key === 'Enter' || key === 'Backspace'
  }

  function listen(page: Document): void {
    page.addEventListener('keydown', (event) => {
      if (event.ctrlKey || event.metaKey || event.altKey) return
      if (typeScreenNumber(event.key)) return event.preventDefault()
      const action = keyActions[event.key.toLowerCase()]
      const pressesButton = event.key === ' ' && page.activeElement?.tagName === 'BUTTON'
      if (action === undefined || pressesButton) return
      event.preventDefault()
      action()
    })
    const clickActions = {
      back,
      forward,
      present: toggleFullScreen,
      'open-speaker': openSpeakerWindow,
      blank: toggleBlank,
    }
    for (const [id, action] of Object.entries(clickActions)) find(id, page).addEventListener('click', action)
    let swipeStart: Touch | undefined
    page.addEventListener('touchstart', ({ touches }) => {
      // With two fingers, or on a magnified page, the user wants to zoom or pan.
      swipeStart = touches.length === 1 && (page.defaultView?.visualViewport?.scale ?? 1) <= 1 ? touches[0] : undefined
    })
    page.addEventListener('touchend', ({ changedTouches: [end] }) => {
      if (swipeStart === undefined || end === undefined) return
      const distance = end.clientX - swipeStart.clientX
      if (Math.abs(distance) > Math.max(MIN_SWIPE_px, Math.abs(end.clientY - swipeStart.clientY)))
        goTo(index - Math.sign(distance))
    })
  }

  listen(document)
  addEventListener('hashchange', () => indexInUrl() !== index && goTo(indexInUrl()))
  addEventListener('pagehide', () => speakerWindow?.close())
  renderAll()
}
