package io.roster.config.spring.beans;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.springframework.asm.Type;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Finds the getters whose results one method stores in a field, or passes to the
 * constructor of an object that it stores or returns. Skips all code that may not run,
 * and forgets its operands at each instruction that it does not know.
 */
final class DirectCopies {

	private final ClassModel owner;

	private final MethodModel method;

	private final Deque<Value> stack = new ArrayDeque<>();

	private final Map<Integer, Value> variables = new HashMap<>();

	/** The targets of the jumps that may skip the current instruction. */
	private final Set<Label> targetsAhead = new HashSet<>();

	private final Set<Label> passed = new HashSet<>();

	private final Value self = Value.parameter();

	private DirectCopies(ClassModel owner, MethodModel method) {
		this.owner = owner;
		this.method = method;
	}

	/**
	 * Returns each copy as the path to it from a parameter or {@code this}, such as
	 * {@code ride}, {@code getDay}, {@code getRate}.
	 * @throws IOException if there is no class file, as in a native image
	 */
	static List<List<Member>> in(Executable code) throws IOException {
		Class<?> type = code.getDeclaringClass();
		ClassModel owner = ClassFile.of()
			.parse(new ClassPathResource(ClassUtils.getClassFileName(type), type).getContentAsByteArray());
		String signature = (code instanceof Method named) ? named.getName() + Type.getMethodDescriptor(named)
				: ConstantDescs.INIT_NAME + Type.getConstructorDescriptor((Constructor<?>) code);
		return owner.methods()
			.stream()
			.filter((each) -> signature.equals(each.methodName().stringValue() + each.methodType().stringValue()))
			.flatMap((each) -> new DirectCopies(owner, each).scan(code).stream())
			.toList();
	}

	private List<List<Member>> scan(Executable code) {
		int slot = 0;
		if (!Modifier.isStatic(code.getModifiers())) {
			this.variables.put(slot++, this.self);
		}
		for (Class<?> parameter : code.getParameterTypes()) {
			this.variables.put(slot, Value.parameter());
			slot += Type.getType(parameter).getSize();
		}
		for (CodeElement element : elementsOf(this.method).toList()) {
			if (element instanceof ReturnInstruction) {
				this.self.keep(pop());
				break;
			}
			visit(element);
		}
		return this.self.contents();
	}

	private void visit(CodeElement element) {
		switch (element) {
			case LabelTarget target -> {
				this.passed.add(target.label());
				this.targetsAhead.remove(target.label());
			}
			case BranchInstruction branch -> jump(branch.target());
			case TableSwitchInstruction table -> jump(table.defaultTarget());
			case LookupSwitchInstruction lookup -> jump(lookup.defaultTarget());
			case StoreInstruction store -> this.variables.put(store.slot(), pop());
			case Instruction instruction when this.targetsAhead.isEmpty() -> execute(instruction);
			default -> {
			}
		}
	}

	private void jump(Label target) {
		this.stack.clear();
		if (!this.passed.contains(target)) {
			this.targetsAhead.add(target);
		}
	}

	private void execute(Instruction instruction) {
		switch (instruction) {
			case LoadInstruction load -> this.stack.push(this.variables.getOrDefault(load.slot(), Value.other()));
			case ConstantInstruction _, NewObjectInstruction _ -> this.stack.push(Value.other());
			case ConvertInstruction _ -> this.stack.push(pop());
			case InvokeInstruction call -> invoke(call);
			case FieldInstruction field -> access(field);
			default -> {
				if (instruction.opcode() == Opcode.DUP && !this.stack.isEmpty()) {
					this.stack.push(this.stack.element());
				}
				else {
					this.stack.clear();
				}
			}
		}
	}

	private void access(FieldInstruction field) {
		switch (field.opcode()) {
			case GETFIELD -> this.stack.push(pop().read(field.owner().asInternalName(), field.name().stringValue()));
			case GETSTATIC -> this.stack.push(Value.other());
			default -> {
				if (!isAssignedElsewhere(field)) {
					this.self.keep(pop());
				}
				this.stack.clear();
			}
		}
	}

	/** Another method may renew the copy. */
	private boolean isAssignedElsewhere(FieldInstruction field) {
		return this.owner.methods()
			.stream()
			.filter((other) -> !other.equals(this.method) && !other.methodName().stringValue().startsWith("<"))
			.flatMap(DirectCopies::elementsOf)
			.anyMatch((element) -> element instanceof FieldInstruction other && other.opcode() == field.opcode()
					&& other.field().equals(field.field()));
	}

	private void invoke(InvokeInstruction call) {
		String type = call.owner().asInternalName();
		String name = call.name().stringValue();
		boolean isBoxing = type.startsWith("java/lang/") && name.equals("valueOf");
		if (isBoxing && call.typeSymbol().parameterCount() == 1) {
			return;
		}
		List<Value> arguments = Stream.generate(this::pop).limit(call.typeSymbol().parameterCount()).toList();
		Value receiver = (call.opcode() == Opcode.INVOKESTATIC) ? Value.other() : pop();
		if (name.equals(ConstantDescs.INIT_NAME)) {
			arguments.forEach(receiver::keep);
		}
		else if (!call.typeSymbol().returnType().equals(ConstantDescs.CD_void)) {
			this.stack.push(arguments.isEmpty() ? receiver.read(type, name) : Value.other());
		}
	}

	private Value pop() {
		return this.stack.isEmpty() ? Value.other() : this.stack.pop();
	}

	private static Stream<CodeElement> elementsOf(MethodModel method) {
		return method.code().stream().flatMap((code) -> code.elementStream());
	}

	/**
	 * A field, or a method without parameters.
	 *
	 * @param owner the internal name of the type by which the code knows the object
	 * @param name the name of the field or method
	 */
	record Member(String owner, String name) {

		boolean reads(String property) {
			String suffix = StringUtils.capitalize(property);
			return List.of(property, "get" + suffix, "is" + suffix).contains(this.name);
		}

	}

	/**
	 * An operand or a variable.
	 *
	 * @param hasPath whether it comes from a parameter or {@code this}
	 * @param path the members through which it was read
	 * @param contents the paths of the values that it keeps
	 */
	private record Value(boolean hasPath, List<Member> path, List<List<Member>> contents) {

		static Value parameter() {
			return new Value(true, List.of(), new ArrayList<>());
		}

		static Value other() {
			return new Value(false, List.of(), new ArrayList<>());
		}

		Value read(String owner, String name) {
			List<Member> longer = new ArrayList<>(this.path);
			longer.add(new Member(owner, name));
			return this.hasPath ? new Value(true, longer, new ArrayList<>()) : other();
		}

		void keep(Value value) {
			this.contents.addAll(value.contents);
			this.contents.add(value.path);
		}

	}

}
