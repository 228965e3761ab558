internal import EaselSimulation
internal import EaselTerminal

/// One plan on a large terminal: its effects beside its steps, above the timeline that it expects.
struct WidePlan {
  private let effects: [[Span]]
  private let steps: [[Span]]
  private let timeline: Timeline
  private var stepPager = PagerState(wraps: true)

  init(_ plan: PlanPreview, head: [[Span]], learnt: LearntTimes?) {
    effects = head + PlanLines.lines(plan, learnt: learnt, withSteps: false)
    steps = PlanLines.steps(plan, learnt: learnt)
    timeline = Timeline(plan)
  }

  static func fits(_ canvas: Canvas) -> Bool { canvas.width >= 160 && canvas.height >= 36 }

  /// Both columns scroll together.
  mutating func scroll(_ key: Key) { _ = stepPager.handle(key) }

  /// - Returns: the number of lines below the longer column.
  mutating func draw(_ pager: inout PagerState, on canvas: Canvas) -> Int {
    let room = min(canvas.height / 2, max(canvas.height / 4, canvas.height - max(steps.count, effects.count) - 2))
    let lanes = timeline.lines(width: canvas.width - 5, room: room, glyphs: canvas.glyphs)
    let height = canvas.height - (lanes.isEmpty ? 0 : lanes.count + 2)
    let left = canvas.width / 2 - 3
    Pager(effects).draw(&pager, on: canvas.part(Rect(width: left, height: height)))
    Pager(steps).draw(&stepPager, on: canvas.part(Rect(x: left + 3, width: canvas.width - left - 3, height: height)))
    let chart = canvas.part(Rect(y: height, width: canvas.width - 1, height: canvas.height - height)).pane([
      Span(tr("Expected timeline"), .heading)
    ])
    for (row, lane) in lanes.enumerated() { chart.spans(lane, x: 1, y: row) }
    return max(pager.linesBelow, stepPager.linesBelow)
  }
}
