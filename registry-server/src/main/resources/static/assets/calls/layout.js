// Places a directed graph in layers, so that arrows point one way and pass between the boxes. After
// Sugiyama, Tagawa and Toda, "Methods for Visual Understanding of Hierarchical System Structures"
// (1981).
// "Along" is the direction of the arrows, and "across" the direction of a layer. Lengths are
// pixels.

const GAP = 14;
/** The space that each arrow needs at the side of a box. */
const PORT_SPACING = 12;
const SWEEPS = ['before', 'after', 'before', 'after', 'before'];

const mean = (numbers) => numbers.reduce((sum, number) => sum + number, 0) / numbers.length;

/** Returns the layer of each node, by id. Only an edge that closes a cycle points backwards. */
function assignLayers(ids, edges) {
  const order = [];
  const seen = new Set();
  const targets = (id) => edges.filter(({ from }) => from === id).map(({ to }) => to);
  const sources = (id) => edges.filter(({ to }) => to === id).map(({ from }) => from);
  const visit = (id) => {
    if (!seen.has(id)) {
      seen.add(id);
      targets(id).forEach(visit);
      order.unshift(id);
    }
  };
  const roots = ids.filter((id) => sources(id).length === 0);
  [...roots, ...ids].forEach(visit);
  const rank = new Map();
  for (const id of order) {
    const sourceRanks = sources(id).map((source) => rank.get(source) ?? -1);
    rank.set(id, 1 + Math.max(-1, ...sourceRanks));
  }
  // Place a node without callers directly before the nearest node that it calls.
  for (const id of roots) {
    const targetRanks = targets(id).map((target) => rank.get(target));
    if (targetRanks.length > 0) {
      rank.set(id, Math.min(...targetRanks) - 1);
    }
  }
  return rank;
}

/** Puts the slots of a layer side by side, with their middle at 0. Returns their breadth. */
function pack(layer) {
  const breadth = layer.reduce((sum, { size }) => sum + size + GAP, -GAP);
  let next = -breadth / 2;
  for (const slot of layer) {
    slot.across = next + slot.size / 2;
    next += slot.size + GAP;
  }
  return breadth;
}

/** Moves each slot near its neighbours, so that few arrows cross. */
function reduceCrossings(layers) {
  for (const side of SWEEPS) {
    const orderedLayers = side === 'before' ? layers : layers.toReversed();
    for (const layer of orderedLayers) {
      const idealPosition = (slot) => {
        if (slot[side].length > 0) {
          return mean(slot[side].map((step) => step[side].across));
        }
        return slot.across;
      };
      pack(layer.sort((a, b) => idealPosition(a) - idealPosition(b)));
    }
  }
}

/**
 * Returns the position at which a step touches one side of a slot. Each step has its own position.
 */
function portPosition(slot, side, step) {
  const steps = slot[side].toSorted((a, b) => a[side].across - b[side].across);
  return slot.across + (steps.indexOf(step) - (steps.length - 1) / 2) * PORT_SPACING;
}

/**
 * Computes the positions of the boxes and arrows of a graph.
 * @param nodes the nodes: {id}
 * @param edges the edges, each between two different nodes: {from, to}
 * @param size the minimum breadth of a box
 * @returns depth (the number of layers), breadth, boxes {node, layer, across, size} and routes
 *   {edge, back, steps}, where a step {layer, start, end} leads from one layer to the next
 */
export function layout(nodes, edges, size) {
  const rank = assignLayers(
    nodes.map(({ id }) => id),
    edges,
  );
  const layers = Array.from({ length: Math.max(...rank.values()) + 1 }, () => []);
  const addSlot = (layer, node) => {
    layers[layer].push({ node, layer, size: 4, before: [], after: [] });
    return layers[layer].at(-1);
  };
  const boxes = new Map(nodes.map((node) => [node.id, addSlot(rank.get(node.id), node)]));
  const routes = edges.map((edge) => {
    const [first, last] = [boxes.get(edge.from), boxes.get(edge.to)].sort(
      (a, b) => a.layer - b.layer,
    );
    const steps = [];
    for (let before = first; before !== last; before = steps.at(-1).after) {
      const after = before.layer + 1 === last.layer ? last : addSlot(before.layer + 1);
      const step = { before, after };
      steps.push(step);
      before.after.push(step);
      step.after.before.push(step);
    }
    return { edge, back: first.node.id !== edge.from, steps };
  });
  boxes.forEach((box) => {
    box.size = Math.max(size, PORT_SPACING * (1 + Math.max(box.before.length, box.after.length)));
  });
  const breadth = Math.max(...layers.map(pack));
  reduceCrossings(layers);
  const placeStep = (step) => ({
    layer: step.before.layer,
    start: portPosition(step.before, 'after', step),
    end: portPosition(step.after, 'before', step),
  });
  return {
    depth: layers.length,
    breadth,
    boxes: layers.flat().filter(({ node }) => node),
    routes: routes.map((route) => ({ ...route, steps: route.steps.map(placeStep) })),
  };
}
